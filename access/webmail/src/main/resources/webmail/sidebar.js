// The column with the folders; a drawer on narrow screens.
import {commandButton, fill, h, icon, logo, preference} from './dom.js';
import {accountName, accounts, foldersOf, hasRole, mayCreateTopLevel, pictureOf} from './folders.js';
import {ownAccount, session, unavailable} from './jmap.js';
import {link, route} from './route.js';
import {view} from './threads.js';
import {number, t} from './words.js';

const INDENTS_MAX = 4;
const tree = h('div.tree', {onclick: fold});
const foot = h('div.side-foot');

export const sidebar = h('nav.sidebar', {'aria-label': t('folders')},
  h('div.brand', logo(), 'Posthouse', commandButton('drawer', 'close', t('close'), {class: 'narrow'})),
  h('button.primary.write', {'data-command': 'write'}, icon('write'), t('write')),
  tree,
  foot);

const current = is => is && 'page';

function entry(folder) {
  const {accountId, id, role} = folder;
  const count = role === 'drafts' ? folder.totalEmails : ['trash', 'sent'].includes(role) ? 0 : folder.unreadEmails;
  return h('li', h(`a.depth${Math.min(folder.depth, INDENTS_MAX)}`, {
    href: link({account: accountId !== ownAccount() && accountId, folder: id}),
    class: count && role !== 'drafts' && role !== 'junk' && 'unread',
    'aria-current': current(!route().page && view.accountId === accountId && view.folder?.id === id),
    'data-account': accountId,
    'data-folder': id,
    'data-key': `${accountId}/${id}`,
  }, icon(pictureOf(folder)), h('bdi', folder.label), count && h('span.count', number(count))));
}

const newFolderButton = (accountId, label) =>
  commandButton('newFolder', 'plus', label, {'data-account': accountId, 'data-key': accountId});

const folded = accountId => preference(`folded.${accountId}`) === 'yes';

/** Somebody else's folders, under a heading that folds them away. */
function sharedGroup(accountId) {
  const folders = foldersOf(accountId);
  const name = accountName(accountId);
  const open = !folded(accountId);
  const unread = !open && folders.find(folder => folder.role === 'inbox')?.unreadEmails;
  const mayCreate = mayCreateTopLevel(accountId) || folders.some(folder => folder.myRights.mayCreateChild);
  return (folders.length || mayCreate || unavailable.has(accountId)) && [
    h('div.group',
      h('button.fold',
        {'aria-expanded': `${open}`, title: name, 'data-fold': accountId, 'data-key': `fold/${accountId}`},
        h('bdi', {class: name.includes('@') && 'owner'}, name), unread && h('span.count', number(unread))),
      open && mayCreate && !unavailable.has(accountId) && newFolderButton(accountId, t('newFolderIn', {name}))),
    open && unavailable.has(accountId) && h('p.muted.absent', t('unavailable')),
    open && folders.length && h('ul', {'aria-label': name}, folders.map(entry)),
  ];
}

function fold({target}) {
  const accountId = target.closest('[data-fold]')?.dataset.fold;
  if (!accountId) return;
  preference(`folded.${accountId}`, folded(accountId) ? '' : 'yes');
  drawSidebar();
}

export function drawSidebar() {
  const own = foldersOf(ownAccount());
  const firstOfMine = own.findIndex(folder => !folder.depth && !hasRole(folder));
  const mine = firstOfMine < 0 ? [] : own.slice(firstOfMine);
  const {page} = route();
  fill(tree,
    h('ul', own.slice(0, own.length - mine.length).map(entry), h('li', h('a',
      {href: link({page: 'quarantine'}), 'aria-current': current(page === 'quarantine'), 'data-key': 'quarantine'},
      icon('shield'), t('page.quarantine')))),
    h('div.group', h('span', t('folders')), newFolderButton(ownAccount(), t('newFolder'))),
    mine.length && h('ul', mine.map(entry)),
    accounts().slice(1).map(sharedGroup));
  fill(foot,
    h('p', {title: session.username}, session.username),
    h('a', {href: link({page: 'general'}), 'aria-current': current(page && page !== 'quarantine'), 'data-key': 'page'},
      icon('settings'), t('settings')),
    commandButton('help', 'keys', t('shortcuts'), {class: 'wide'}),
    commandButton('signOut', 'signOut', t('signOut')));
}
