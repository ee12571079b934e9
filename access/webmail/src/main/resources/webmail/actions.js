// What one does to conversations: move, delete, mark. Each takes the ids of threads.
import {confirmed} from './dialogs.js';
import {h, toast} from './dom.js';
import {chooseFolder, removal} from './folder-dialogs.js';
import {folderById, folderByRole, mayFileAs, needFolder, onlyCopies} from './folders.js';
import {batches, call, ownAccount} from './jmap.js';
import {refresh} from './push.js';
import {go} from './route.js';
import {emailsHere, emailsOf, scope, selected, update, view} from './threads.js';
import {transfer} from './transfer.js';
import {t} from './words.js';

let lastUndo = null;

async function change(accountId, patches) {
  if (!patches.length) return;
  await update(accountId, patches);
  await refresh([accountId]);
}

const setKeyword = (emails, keyword, on) => change(view.accountId, emails
  .filter(email => Boolean(email.keywords[keyword]) !== on)
  .map(email => [email.id, {[`keywords/${keyword}`]: on || null}]));

function leave(threadIds) {
  threadIds.forEach(id => selected.delete(id));
  if (threadIds.includes(view.open)) go({thread: ''});
}

export const markSeen = emails => setKeyword(emails, '$seen', true);

export function markUnread(threadIds) {
  leave(threadIds);
  return setKeyword(threadIds.flatMap(id => emailsHere(id).slice(-1)), '$seen', false);
}

export function flag(threadIds) {
  const all = threadIds.flatMap(emailsOf);
  return all.some(email => email.keywords.$flagged) ? setKeyword(all, '$flagged', false)
    : setKeyword(threadIds.flatMap(id => emailsHere(id).slice(-1)), '$flagged', true);
}

/** From a search, one's own replies and drafts stay where they are, unless they are deleted or all there is. */
function movable(threadId, target) {
  const kept = scope() || target.role === 'trash' ? []
    : ['sent', 'drafts'].map(role => folderByRole(role, view.accountId)?.id);
  const others = emailsHere(threadId).filter(email => !kept.some(id => email.mailboxIds[id]));
  return others.length ? others : emailsHere(threadId);
}

const sourcesOf = email => scope() ? [scope().id] : Object.keys(email.mailboxIds);

const sayMoved = (threadIds, target) => toast(t('moved', {count: threadIds.length, folder: target.label}),
  {action: h('button', {'data-command': 'undo'}, t('undo'))});

export async function moveTo(threadIds, target) {
  const {accountId} = view;
  const emails = threadIds.flatMap(id => movable(id, target));
  if (onlyCopies(accountId, scope(), target)) return copyTo(emails, target);
  if (target.accountId !== accountId) return moveToAccount(threadIds, emails, target);
  const junk = target.role === 'junk';
  const judged = junk || scope()?.role === 'junk' && target.role !== 'trash';
  const verdict = judged && {'keywords/$junk': junk || null, 'keywords/$notjunk': !junk || null};
  const patches = emails.map(email => {
    const left = Object.fromEntries(sourcesOf(email).map(id => [`mailboxIds/${id}`, null]));
    return [email.id, {...left, [`mailboxIds/${target.id}`]: true, ...verdict}];
  });
  const before = patches.map(([id, patch], i) => [id, Object.fromEntries(Object.keys(patch).map(path => {
    const [property, key] = path.split('/');
    return [path, emails[i][property][key] ?? null];
  }))]);
  leave(threadIds);
  const moving = change(accountId, patches);
  lastUndo = () => moving.then(() => change(accountId, before));
  sayMoved(threadIds, target);
  await moving;
}

async function moveToAccount(threadIds, emails, target) {
  const both = [view.accountId, target.accountId];
  const transfers = emails.map(email => ({id: email.id, into: [target.id], leave: sourcesOf(email)}));
  const back = [];
  leave(threadIds);
  lastUndo = null;
  await transfer(...both, transfers, back).finally(() => refresh(both));
  lastUndo = () => transfer(...both.toReversed(), back).finally(() => refresh(both));
  sayMoved(threadIds, target);
}

export async function undo() {
  const undoing = lastUndo?.();
  lastUndo = null;
  if (undoing) toast(t('undone'));
  await undoing;
}

async function copyTo(emails, target) {
  const {accountId} = view;
  if (target.accountId === accountId) {
    await update(accountId, emails.map(({id}) => [id, {[`mailboxIds/${target.id}`]: true}]));
  } else {
    await transfer(accountId, target.accountId, emails.map(({id}) => ({id, into: [target.id], leave: []})));
  }
  toast(t('copied', {folder: target.label}));
  await refresh([target.accountId]);
}

export async function move(threadIds) {
  const target = await chooseFolder();
  if (target) await moveTo(threadIds, target);
}

export async function moveToRole(threadIds, role) {
  const {accountId} = view;
  if (scope()?.role === role || !mayFileAs(role, accountId, scope())) return;
  await moveTo(threadIds, await needFolder(role, accountId));
}

export async function remove(threadIds) {
  const {accountId} = view;
  if (scope()?.role !== 'trash' && mayFileAs('trash', accountId, scope())) return moveToRole(threadIds, 'trash');
  const folder = scope();
  if (!folder?.myRights.mayRemoveItems) return;
  const emails = threadIds.flatMap(emailsHere);
  const count = emails.length;
  const text = accountId === ownAccount() ? t('destroyOwn', {count}) : t('destroyPublic', {count});
  if (!await confirmed(t('delete'), text, t('delete'))) return;
  leave(threadIds);
  for (const batch of batches(emails)) await call(accountId, ['Email/set', removal(batch, folder)]);
  await refresh([accountId]);
}

/** Rows can be dragged onto folders. */
export function startDragging(app) {
  let dragged = [];
  const folderAt = ({target}) => {
    const {account, folder} = target.closest?.('[data-folder]')?.dataset ?? {};
    const found = dragged.length && folderById(account, folder);
    return found && found.myRights.mayAddItems && !(account === view.accountId && folder === view.folder?.id) && found;
  };
  const unmark = () => app.querySelector('.target')?.classList.remove('target');
  app.addEventListener('dragstart', ({target}) => {
    const threadId = target.closest?.('.row')?.dataset.thread;
    dragged = selected.has(threadId) ? [...selected] : threadId ? [threadId] : [];
  });
  app.addEventListener('dragover', event => {
    unmark();
    if (!folderAt(event)) return;
    event.preventDefault();
    event.target.closest('[data-folder]').classList.add('target');
  });
  app.addEventListener('drop', event => {
    if (!folderAt(event)) return;
    event.preventDefault();
    moveTo(dragged, folderAt(event));
  });
  document.addEventListener('dragend', () => {
    dragged = [];
    unmark();
  });
}
