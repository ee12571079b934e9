// @ts-check
// One message of the open conversation: what can be done with it alone, and the marks that show it.
import {flag, markRead, markUnread, move, moveToRole, remove} from './actions.js';
import {h, icon} from './dom.js';
import {folderById, mayFileAs, pictureOf} from './folders.js';
import {trashAndJunk} from './listing.js';
import {emailsHere, emailsOf, view} from './threads.js';
import {t} from './words.js';

/** @typedef {import('./threads.js').Email} Email */
/** @typedef {[picture: string, label: string, act: () => unknown]} Action */

/**
 * A conversation also shows messages of other folders than the list's, such as Sent.
 * @param {Email} email
 */
function folderOf(email) {
  const [ids, apart] = [Object.keys(email.mailboxIds), trashAndJunk(view.accountId)];
  return folderById(view.accountId,
    ids.find(id => id === view.scopeId) ?? ids.find(id => !apart.includes(id)) ?? ids[0]);
}

/**
 * As far as its folder's rights go.
 * @param {string} id
 * @returns {Action[]}
 */
export function messageActions(id) {
  const {accountId, open} = view;
  const email = emailsOf(open).find(each => each.id === id);
  const folder = email && folderOf(email);
  if (!open || !email || !folder) return [];
  const chosen = {accountId, folder, threads: [{id: open, all: [email], here: [email]}],
    partial: emailsHere(open).some(each => each !== email)};
  const {mayRemoveItems, maySetSeen, maySetKeywords} = folder.myRights;
  const {$seen, $flagged} = email.keywords;
  /** @type {(role: string, label: string) => false | Action} */
  const fileAs = (role, label) => ![role, 'scheduled'].includes(folder.role) && mayFileAs(role, accountId, folder)
    && [role, label, () => moveToRole(chosen, role)];
  return [
    fileAs('archive', t('archive')),
    (mayRemoveItems || mayFileAs('trash', accountId, folder)) && ['trash', t('delete'), () => remove(chosen)],
    ['move', t('move'), () => move(chosen)],
    folder.role === 'junk' ? fileAs('inbox', t('notJunk')) : fileAs('junk', t('junk')),
    maySetSeen && ($seen ? ['unread', t('markUnread'), () => markUnread(chosen)]
      : ['read', t('markRead'), () => markRead(chosen)]),
    maySetKeywords && ['flag', $flagged ? t('unflag') : t('flag'), () => flag(chosen, !$flagged)],
  ].filter(Boolean);
}

/** @param {Email} email */
export function messageMarks(email) {
  const folder = folderOf(email);
  const elsewhere = folder && folder.id !== view.scopeId && !['sent', 'drafts', 'scheduled'].includes(folder.role);
  /** @type {(picture: string, label: string) => HTMLElement} */
  const mark = (picture, label) => h(`span.mark.${picture}`, {title: label}, icon(picture), h('span.unseen', label));
  return [!email.keywords.$seen && mark('unread', t('unread')),
    email.keywords.$flagged && mark('flag', t('view.flagged')),
    elsewhere && [h('bdi.tag.wide', folder.label), mark(pictureOf(folder), folder.label)]];
}
