// @ts-check
// The service worker, which runs only for those who want notifications. An open page or a push (RFC 8620, 7.2) makes
// it look for new mail. It shares no module with the page, and handles none of its requests.
import {NOTICE_PROPERTIES, noticesOf} from './arrivals.js';

/** @typedef {import('./arrivals.js').Watch & {state?: string}} Saved */

/** @type {any} TypeScript cannot check a worker's globals together with a page's. */
const worker = self;

const STORE = 'posthouse.mail.notices';
const HOME = '/mail/';
const ANSWER_MILLIS_MAX = 25_000;
const PAGES_MAX = 20;

let queue = Promise.resolve();

/**
 * One at a time, so that nothing is announced twice. What fails is tried again at the next event.
 * @param {any} event
 * @param {() => Promise<void>} task
 */
const inTurn = (event, task) => event.waitUntil(queue = queue.then(task).catch(console.warn));

/** @returns {Promise<Saved | undefined>} */
const load = async () => (await (await caches.open(STORE)).match(HOME))?.json();

/** @param {Saved} saved */
const save = async saved => (await caches.open(STORE)).put(HOME, Response.json(saved));

/** @returns {Promise<any[]>} */
const pages = async () => (await worker.clients.matchAll({type: 'window', includeUncontrolled: true}))
  .filter((/** @type {Request} */ client) => /^\/mail\/?$/.test(new URL(client.url).pathname));

/**
 * @param {Saved} saved
 * @param {[string, object][]} calls
 * @returns {Promise<any[]>} their results, null for one that failed
 */
async function call({apiUrl}, ...calls) {
  const response = await fetch(apiUrl, {
    method: 'POST',
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify({
      using: ['urn:ietf:params:jmap:core', 'urn:ietf:params:jmap:mail'],
      methodCalls: calls.map((each, i) => [...each, `${i}`]),
    }),
    signal: AbortSignal.timeout(ANSWER_MILLIS_MAX),
  });
  if (!response.ok) throw new Error(`the server answered ${response.status}`);
  const {methodResponses} = await response.json();
  return methodResponses.map((/** @type {any[]} */ [name, result]) => name === 'error' ? null : result);
}

/** @param {Saved} saved */
async function announceNewMail(saved) {
  const {accountId} = saved;
  const created = [];
  let more = Boolean(saved.state);
  for (let page = 0; more && page < PAGES_MAX; page++) {
    const [changes, emails] = await call(saved,
      ['Email/changes', {accountId, sinceState: saved.state, maxChanges: 250}],
      ['Email/get',
        {accountId, '#ids': {resultOf: '0', name: 'Email/changes', path: '/created'}, properties: NOTICE_PROPERTIES}]);
    created.push(...emails?.list ?? []);
    saved.state = changes?.newState;
    more = changes?.hasMoreChanges;
  }
  if (more || !saved.state) saved.state = (await call(saved, ['Email/get', {accountId, ids: []}]))[0]?.state;
  await save(saved);
  if ((await pages()).some(page => page.focused)) return;
  for (const {title, body, thread} of noticesOf(created, saved)) {
    await worker.registration.showNotification(title,
      {body, icon: saved.icon, tag: `mail/${thread}`, renotify: true, data: thread});
  }
}

worker.addEventListener('install', () => worker.skipWaiting());

worker.addEventListener('message', (/** @type {MessageEvent<Saved>} */ event) => inTurn(event, async () => {
  const old = await load();
  await announceNewMail({...event.data, state: old?.accountId === event.data.accountId ? old.state : undefined});
  event.ports[0]?.postMessage(null);
}));

worker.addEventListener('push', (/** @type {any} */ event) => inTurn(event, async () => {
  const [saved, message] = [await load(), event.data.json()];
  if (!saved) return;
  if (message['@type'] !== 'PushVerification') return announceNewMail(saved);
  const {pushSubscriptionId, verificationCode} = message;
  await call(saved, ['PushSubscription/set', {update: {[pushSubscriptionId]: {verificationCode}}}]);
}));

worker.addEventListener('notificationclick', (/** @type {any} */ event) => {
  // New mail has its thread, and a reminder its place.
  const {data} = event.notification;
  const place = data?.section ? data : {thread: data};
  event.notification.close();
  event.waitUntil(pages().then(([page]) => {
    if (!page) return worker.clients.openWindow(`${HOME}#${data?.section ?? new URLSearchParams(data ? place : {})}`);
    page.postMessage(place);
    return page.focus();
  }));
});
