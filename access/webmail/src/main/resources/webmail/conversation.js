// The open conversation. Messages that are on the screen stay untouched when others come and go.
import {markSeen} from './actions.js';
import {SENT_BY, bodyOf, downloadUrl, fileLabel, filesOf, loadEmail} from './body.js';
import {avatar, blank, commandButton, fill, h, icon, nameOf} from './dom.js';
import {folderById} from './folders.js';
import {ownAccount} from './jmap.js';
import {actionButtons, isMe} from './list.js';
import {rulesOffered} from './rule-store.js';
import {emailsOf, knowsThread, threadEvents, view} from './threads.js';
import {longDate, shortDate, t} from './words.js';

export const spelledOut = people => people.map(({name, email}) => name ? `${name} <${email}>` : email).join(', ');

/** Who sent it in the author's name, if anybody. */
function sentBy(email, listed) {
  const teamCopy = email.accountId !== ownAccount()
    && Object.keys(listed.mailboxIds).some(id => folderById(email.accountId, id)?.role === 'sent');
  return (teamCopy && email[SENT_BY] || email.sender)
    ?.filter(person => !email.from?.some(author => author.email?.toLowerCase() === person.email?.toLowerCase()));
}

function details(email, senders) {
  const [to, cc] = [email.to, email.cc]
    .map(people => people?.map(person => isMe(person) ? t('me') : nameOf(person)).join(', '));
  const names = [to && t('toNames', {names: to}), cc && `${t('cc')}: ${cc}`,
    senders?.length && `${t('sentBy')}: ${senders.map(nameOf).join(', ')}`].filter(Boolean).join(' · ');
  const lines = [[t('from'), email.from], [t('sentBy'), senders], [t('replyTo'), email.replyTo], [t('to'), email.to],
    [t('cc'), email.cc], [t('bcc'), email.bcc]].filter(([, people]) => people?.length);
  const original = {blobId: email.blobId, name: 'message.eml', type: 'message/rfc822'};
  return h('details.envelope', h('summary', h('bdi', names || t('noRecipient'))),
    h('dl', lines.map(([label, people]) => [h('dt', label), h('dd', h('bdi', spelledOut(people)))]),
      h('dt', t('date')), h('dd', longDate(email.sentAt ?? email.receivedAt))),
    h('a', {href: downloadUrl(email.accountId, original), download: true}, t('downloadOriginal')));
}

function files(email) {
  const parts = filesOf(email);
  return parts.length && h('ul.files', {'aria-label': t('attachments')}, parts.map(part =>
    h('li', h('a.file', {href: downloadUrl(email.accountId, part), download: part.name ?? true}, fileLabel(part)))));
}

function message(listed, unfolded) {
  const {accountId} = view;
  const sender = listed.from?.[0];
  const draft = listed.keywords.$draft;
  const content = h('div.content');
  const toggle = h('button.sender', {'aria-expanded': 'false', onclick: () => unfold(toggle.ariaExpanded === 'false')},
    h('span.line', h('bdi.names', nameOf(sender)), draft && h('span.draft', t('draft')),
      sender?.name && h('bdi.address', sender.email),
      h('time.short', {datetime: listed.receivedAt}, shortDate(listed.receivedAt)),
      h('time.long', {datetime: listed.receivedAt}, longDate(listed.receivedAt))),
    h('bdi.preview', listed.preview));
  const editButton = accountId === ownAccount() && commandButton('editDraft', 'write', t('editDraft'));
  const article = h('article.message', {class: draft && 'unsent', 'data-email': listed.id},
    h('div.message-head', avatar(sender), toggle, draft ? editButton : [
      commandButton('reply', 'reply', t('reply')),
      commandButton('forward', 'forward', t('forward'), {class: rulesOffered() && 'wide'}),
      rulesOffered() && commandButton('messageMenu', 'more', t('messageMenu')),
    ]), content);
  let loading = false;
  async function unfold(open) {
    toggle.ariaExpanded = open;
    article.classList.toggle('unfolded', open);
    if (!open || loading || content.hasChildNodes()) return;
    loading = true;
    const email = await loadEmail(accountId, listed.id).finally(() => loading = false);
    content.replaceChildren(details(email, sentBy(email, listed)), h('div.body', bodyOf(email), files(email)));
    article.dataset.recipients = (email.to?.length ?? 0) + (email.cc?.length ?? 0);
    article.dispatchEvent(new Event('loaded', {bubbles: true}));
  }
  unfold(unfolded);
  return article;
}

/** Returns what brings it up to date. */
function conversation(pane, threadId) {
  const toolbar = h('div.toolbar', {'data-thread': threadId});
  const title = h('h1', {tabindex: -1});
  const messages = h('div.messages', {onloaded: drawAnswers});
  const answers = h('div.answers');
  const scroller = h('div.scroller', h('div.thread', title, messages, answers));
  const articles = new Map();
  pane.replaceChildren(toolbar, scroller);

  function drawAnswers() {
    const last = emailsOf(threadId).findLast(email => !email.keywords.$draft);
    const button = (command, label) =>
      h('button', {'data-command': command, 'data-key': command}, icon(command), label);
    fill(answers, last && [
      button('reply', t('reply')),
      articles.get(last.id)?.dataset.recipients > 1 && button('replyAll', t('replyAll')),
      button('forward', t('forward')),
    ]);
  }

  return () => {
    const emails = emailsOf(threadId);
    fill(toolbar, commandButton('closeThread', 'back', t('back')), emails.length && actionButtons([threadId]));
    if (!knowsThread(threadId)) return;
    const first = !articles.size;
    const hit = !view.folder && view.rows?.find(row => row.threadId === threadId)?.emailId;
    const last = emails.findLast(email => !email.keywords.$draft) ?? emails.at(-1);
    fill(title, h('bdi', emails.length ? emails[0].subject || t('noSubject') : t('error.notFound')));
    for (const [id, article] of articles) {
      // A draft keeps its id when it is sent.
      const stays = emails.some(email =>
        email.id === id && Boolean(email.keywords.$draft) === article.matches('.unsent'));
      if (!stays && articles.delete(id)) article.remove();
    }
    const added = emails.filter(email => !articles.has(email.id));
    for (const email of added) {
      articles.set(email.id, message(email, !email.keywords.$seen || email === last || email.id === hit));
      const previous = articles.get(emails[emails.indexOf(email) - 1]?.id);
      messages.insertBefore(articles.get(email.id), previous ? previous.nextSibling : messages.firstChild);
    }
    drawAnswers();
    if (first && emails.length) {
      if (!document.activeElement.checkVisibility() || document.activeElement === document.body) title.focus();
      if (emails.length > 5) messages.querySelector('.unfolded').scrollIntoView({block: 'center'});
    }
    const maySetSeen = email =>
      Object.keys(email.mailboxIds).some(id => folderById(view.accountId, id)?.myRights.maySetSeen);
    markSeen(added.filter(maySetSeen));
  };
}

export function startReading(pane) {
  let shown;
  let draw;
  const follow = () => {
    if (shown !== view.open) {
      const left = shown;
      const hadFocus = pane.contains(document.activeElement) || document.activeElement === document.body;
      shown = view.open;
      draw = shown && conversation(pane, shown);
      if (!shown) pane.replaceChildren(blank('house', t('chooseConversation')));
      if (!shown && left && hadFocus) document.querySelector(`.row > a[data-key="${CSS.escape(left)}"]`)?.focus();
    }
    draw?.();
  };
  threadEvents.addEventListener('change', follow);
  follow();
}
