// The list of conversations, and the buttons that act on them.
import {avatar, blank, commandButton, fill, h, icon, nameOf} from './dom.js';
import {accountName, folderById, mayFileAs, pictureOf, vacation} from './folders.js';
import {ownAccount, session, unavailable} from './jmap.js';
import {link, route} from './route.js';
import {searchForm} from './search.js';
import {changed, emailsHere, emailsOf, scope, selected, showMore, shownRows, snippets, view} from './threads.js';
import {day, longDate, number, shortDate, t} from './words.js';

const ENTITIES = {amp: '&', lt: '<', gt: '>', quot: '"', apos: '\''};

/** With none of these, the folder's menu would be empty. */
const MENU_RIGHTS = ['maySetSeen', 'mayShare', 'mayRename'];

const head = h('div.list-head');
const away = h('div.away');
const rows = h('ul.rows', {onclick: pick});
const end = h('div.list-end');
const more = h('button.quiet', {onclick: showMore}, t('showMore'));
const scroller = h('div.scroller', rows, end);

export const list = h('section.list', {'aria-label': t('conversations')}, searchForm, head, away, scroller,
  h('button.primary.floating', {'data-command': 'write'}, icon('write'), t('write')));

new IntersectionObserver(([seen]) => seen.isIntersecting && view.rows && showMore(),
  {root: scroller, rootMargin: '400px'}).observe(more);

let lastPicked;
let drawnFilter;

/** With Shift, everything from the row that was picked before. */
function pick({target, shiftKey}) {
  if (target.type !== 'checkbox') return;
  const ids = shownRows().map(row => row.threadId);
  const anchor = shiftKey && ids.includes(lastPicked) ? lastPicked : target.value;
  const ends = [ids.indexOf(anchor), ids.indexOf(target.value)];
  ids.slice(Math.min(...ends), Math.max(...ends) + 1).forEach(id => selected[target.checked ? 'add' : 'delete'](id));
  lastPicked = target.value;
  changed();
}

/** A row has little room, so its snippet begins at most one word before the first match. */
function fromMatch(html) {
  const before = html?.slice(0, Math.max(0, html.indexOf('<mark>'))).split(' ').slice(0, -2).join(' ');
  return before ? `…${html.slice(before.length)}` : html;
}

/** A snippet is HTML with nothing but <mark> and entities (RFC 8621, 5). */
function marked(html) {
  const decode = text => text.replace(/&(#?\w+);/g, (all, name) =>
    name[0] === '#' ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : ENTITIES[name] ?? all);
  return html?.split(/<\/?mark>/).map((piece, i) => i % 2 ? h('mark', decode(piece)) : decode(piece));
}

export const isMe = person => person.email?.toLowerCase() === session.username.toLowerCase();

function people(emails, outgoing) {
  const all = emails.flatMap(email => (outgoing ? email.to : email.from) ?? []);
  const distinct = [...new Map(all.map(person => [person.email?.toLowerCase(), person])).values()];
  const short = person =>
    distinct.length > 1 && !person.name?.includes(',') ? nameOf(person).split(/[ @]/)[0] : nameOf(person);
  const names = distinct.map(person => isMe(person) ? t('me') : short(person)).join(', ');
  return {
    face: all.findLast(person => !isMe(person)) ?? all[0],
    names: outgoing ? names ? t('toNames', {names}) : t('noRecipient') : names || t('unknownSender'),
  };
}

function row({threadId, emailId}) {
  const [all, here] = [emailsOf(threadId), emailsHere(threadId)];
  const email = here.find(each => each.id === emailId) ?? here.at(-1);
  const role = view.folder?.role;
  const outgoing = role === 'sent' || role === 'drafts';
  const {face, names} = people(outgoing ? here : all, outgoing);
  const unread = here.some(each => !each.keywords.$seen);
  const flagged = all.some(each => each.keywords.$flagged);
  const subject = email.subject || t('noSubject');
  const snippet = snippets.get(email.id);
  const place = !view.folder && folderById(view.accountId, Object.keys(email.mailboxIds)[0]);
  return h('li.row', {class: [unread && 'unread', selected.has(threadId) && 'selected'], 'data-thread': threadId},
    h('label.pick', h('input', {
      type: 'checkbox',
      value: threadId,
      checked: selected.has(threadId),
      'aria-label': t('selectOne', {subject}),
      'data-key': `pick/${threadId}`,
    }), avatar(face), icon('check')),
    h('a', {
      href: link({...route(), thread: threadId}),
      'aria-current': view.open === threadId && 'true',
      'data-command': role === 'drafts' && view.accountId === ownAccount() && 'editDraft',
      'data-key': threadId,
    },
    h('span.line', unread && h('span.unseen', t('unread')), h('bdi.names', names),
      all.length > 1 && h('span.count', number(all.length)),
      all.some(each => each.keywords.$draft) && h('span.draft', t('draft')),
      h('time', {datetime: email.receivedAt, title: longDate(email.receivedAt)}, shortDate(email.receivedAt))),
    h('span.line', h('bdi.subject', marked(snippet?.subject) ?? subject),
      all.some(each => each.hasAttachment) && [icon('attach'), h('span.unseen', t('withAttachment'))]),
    h('span.line', place && h('bdi.tag', place.label),
      h('bdi.preview', marked(fromMatch(snippet?.preview)) ?? email.preview))),
    commandButton('flag', 'flag', t('flag'), {
      'aria-pressed': `${flagged}`,
      'data-key': `flag/${threadId}`,
      disabled: scope()?.myRights.maySetKeywords === false,
    }));
}

/** What can be done with these conversations, as far as the folder's rights go. */
export function actionButtons(threadIds) {
  const may = target => mayFileAs(target, view.accountId, scope());
  const role = scope()?.role;
  const unread = threadIds.flatMap(emailsHere).some(email => !email.keywords.$seen);
  return [
    role !== 'archive' && may('archive') && commandButton('archive', 'archive', t('archive')),
    (may('trash') || scope()?.myRights.mayRemoveItems) && commandButton('remove', 'trash', t('delete')),
    role === 'junk' ? may('inbox') && commandButton('junk', 'inbox', t('notJunk'))
      : may('junk') && commandButton('junk', 'junk', t('junk')),
    commandButton('move', 'move', t('move')),
    scope()?.myRights.maySetSeen !== false
      && (unread ? commandButton('read', 'read', t('markRead')) : commandButton('unread', 'unread', t('markUnread'))),
    scope()?.myRights.maySetKeywords !== false && commandButton('flag', 'flag', t('flag'),
      {'aria-pressed': `${threadIds.flatMap(emailsOf).some(email => email.keywords.$flagged)}`}),
  ];
}

function drawHead(shown) {
  const folder = view.folder && folderById(view.accountId, view.folder.id);
  const title = folder?.label ?? t('results');
  head.classList.toggle('selecting', selected.size > 0);
  fill(head,
    h('label.all', {hidden: !shown.length}, h('input', {
      type: 'checkbox',
      checked: selected.size > 0,
      'aria-label': t('selectAll'),
      'data-command': 'selectAll',
      'data-key': 'all',
    })),
    h('h1', h('bdi', selected.size ? t('selected', {count: selected.size}) : title),
      !selected.size && view.accountId !== ownAccount() && h('bdi.whose', accountName(view.accountId))),
    selected.size ? actionButtons([...selected]) : folder ? [
      folder.unreadEmails && h('span.muted', t('unreadCount', {count: folder.unreadEmails})),
      (folder.accountId === ownAccount() || MENU_RIGHTS.some(right => folder.myRights[right]))
        && commandButton('folderMenu', 'more', t('folderMenu')),
    ] : commandButton('endSearch', 'close', t('endSearch')));
  const all = head.querySelector('input');
  all.checked = selected.size > 0;
  all.indeterminate = selected.size > 0 && selected.size < shown.length;
}

/** From when it is switched on until its last day, so that nobody forgets it. */
function awayNotice() {
  const [from, to] = [vacation.fromDate, vacation.toDate].map(Date.parse);
  if (!vacation.isEnabled || to <= Date.now() || view.folder?.role !== 'inbox') return null;
  if (view.accountId !== ownAccount()) return null;
  const text = from > Date.now() ? t('vacation.begins', {date: day(from)})
    : to ? t('vacation.until', {date: day(to - 1)}) : t('vacation.isOn');
  return h('p.notice', icon('away'), h('span', text),
    h('a', {href: link({page: 'vacation'}), 'data-key': 'away'}, t('vacation.change')));
}

export function drawList() {
  const shown = shownRows();
  drawHead(shown);
  fill(away, awayNotice());
  fill(rows, shown.map(row));
  rows.setAttribute('aria-busy', !view.rows);
  fill(end, !view.rows && unavailable.has(view.accountId) && blank('junk', t('error.serverUnavailable')),
    view.rows && (view.more ? more : !shown.length
      && (view.folder ? blank(pictureOf(view.folder), t('emptyFolder')) : blank('search', t('nothingFound')))));
  if (drawnFilter !== JSON.stringify(view.filter)) scroller.scrollTop = 0;
  drawnFilter = JSON.stringify(view.filter);
}
