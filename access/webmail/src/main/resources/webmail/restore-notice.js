// @ts-check
// Says above the list that the cluster is being restored, so that nobody takes older mail for lost.
import {fill, h, icon} from './dom.js';
import {exchange} from './jmap.js';
import {list} from './list.js';
import {locale, t} from './words.js';

const AGAIN_MILLIS = 15_000;

const notice = h('div.away.restoring');
let timer = 0;

async function update() {
  const {status, json} = await exchange('/mail/api/me', {}, {reads: true, anonymous: true, patient: false});
  const isKnown = status === 200 && json.signedIn;
  clearTimeout(timer);
  if (isKnown && json.restoredPercent === undefined) return notice.remove();
  timer = setTimeout(update, AGAIN_MILLIS);
  if (!isKnown) return;
  const share = (json.restoredPercent / 100).toLocaleString(locale, {style: 'percent'});
  fill(notice, h('p.notice', icon('scheduled'), h('span', t('restoring', {share}))));
  if (!notice.isConnected) list.querySelector('.away').after(notice);
}

export function startRestoreNotice() {
  document.addEventListener('visibilitychange', () => document.hidden || update());
  update();
}
