// Hears of changes by event source (RFC 8620, 7.3).
import {accounts, loadFolders} from './folders.js';
import {Refusal, ownAccount, reconnect, served, session, sessionEvents, unavailable} from './jmap.js';
import {syncLabels} from './labels.js';
import {reload, view} from './threads.js';

const PING_SECONDS = 30;
const PAUSE_MILLIS = 2000;
const RETRY_MILLIS = 5000;

// A server that does not answer must not take all of the browser's six connections.
const BACKGROUND_MAX = 2;

const outdated = new Set();
const running = new Set();
const waiting = [];
let inBackground = 0;

/** One refresh of each account at a time, however quickly changes come. */
export async function refresh(accountIds) {
  if (accountIds.some(id => !session.accounts[id])) await reconnect();
  await Promise.all(accountIds.filter(id => accounts().includes(id)).map(async id => {
    outdated.add(id);
    if (running.has(id)) return;
    running.add(id);
    try {
      while (outdated.delete(id)) {
        if (id === view.accountId) await Promise.all([loadFolders(id), reload()]);
        else await (id === ownAccount() ? loadFolders(id) : loadInTurn(id));
      }
    } finally {
      running.delete(id);
    }
  }));
}

async function loadInTurn(accountId) {
  while (inBackground >= BACKGROUND_MAX) await new Promise(resolve => waiting.push(resolve));
  inBackground++;
  try {
    await loadFolders(accountId);
  } finally {
    inBackground--;
    waiting.shift()?.();
  }
}

// Nobody asked for it, so a refusal is not worth a message. The next change tries again.
export const quietly = work => work.catch(failure => {
  if (!(failure instanceof Refusal)) throw failure;
});

function refreshQuietly(accountIds) {
  if (accountIds.includes(ownAccount())) sessionEvents.dispatchEvent(new Event('pushed'));
  return quietly(refresh(accountIds));
}

/** Returns when the connection has failed or fallen silent. */
function listen(tell) {
  return new Promise(resolve => {
    const source = new EventSource(served(session.eventSourceUrl, {types: '*', closeafter: 'no', ping: PING_SECONDS}));
    let silence;
    const end = () => {
      clearTimeout(silence);
      source.close();
      resolve();
    };
    const heard = () => {
      clearTimeout(silence);
      silence = setTimeout(end, 2500 * PING_SECONDS);
    };
    heard();
    source.addEventListener('open', () => tell(accounts()));
    source.addEventListener('ping', heard);
    source.addEventListener('state', event => {
      heard();
      tell(Object.keys(JSON.parse(event.data).changed));
    });
    source.addEventListener('error', () => {
      // A refusal may mean that the session has ended. A request finds out, and asks to sign in.
      if (source.readyState === EventSource.CLOSED) tell(accounts());
      end();
    });
  });
}

/** A browser opens only six connections to a host, so one tab listens for all. */
export function startPush() {
  const name = `posthouse.mail.push/${session.username}`;
  const tabs = new BroadcastChannel(name);
  tabs.addEventListener('message', event => refreshQuietly(event.data));
  document.addEventListener('visibilitychange', () => document.hidden || refreshQuietly(accounts()));
  // Nothing pushes the names of labels.
  document.addEventListener('visibilitychange', () => document.hidden || quietly(syncLabels()));
  quietly(syncLabels());
  sessionEvents.addEventListener('change', () => refreshQuietly(accounts()));
  setInterval(() => refreshQuietly([...unavailable].filter(id => session.accounts[id])), RETRY_MILLIS);
  refreshQuietly(accounts().slice(1));
  navigator.locks.request(name, async () => {
    for (;;) {
      await listen(accountIds => {
        tabs.postMessage(accountIds);
        refreshQuietly(accountIds);
      });
      await new Promise(resolve => setTimeout(resolve, PAUSE_MILLIS));
    }
  });
}
