// How a draft begins: empty, as a reply, as a forward, or from what was saved.
import {loadEmail, partsOf, textOf} from './body.js';
import {closeComposer, compose} from './composer.js';
import {spelledOut} from './conversation.js';
import {nameOf} from './dom.js';
import {Draft} from './draft.js';
import {SHARING, call, ownAccount, session, sessionEvents} from './jmap.js';
import {parseAddresses} from './recipients.js';
import {view} from './threads.js';
import {longDate, t} from './words.js';

const REFERENCES_MAX = 20;

const IDENTITY = ['name', 'email', 'replyTo', 'textSignature', 'isDelegated'];

let known;
sessionEvents.addEventListener('change', () => known = null);

/** The addresses that the reader may send from, the main one first. */
export async function identities({fresh} = {}) {
  if (!known || fresh) {
    const properties = SHARING in session.capabilities ? IDENTITY : null;
    const [{list}] = await call(ownAccount(), ['Identity/get', {ids: null, properties}]);
    known = list.sort((a, b) => same(b, {email: session.username}) - same(a, {email: session.username}));
  }
  return known;
}

const same = (a, b) => a.email?.toLowerCase() === b.email?.toLowerCase();

const identityAmong = (mine, people) => mine.find(identity => people.some(each => same(each, identity)));

/**
 * In a shared account the reader answers as its owner, if allowed. In the own one, somebody else's address is used only
 * for mail that was sent to it and not to the reader.
 */
function identityFor(email, mine) {
  const [from, recipients] = [email.from ?? [], [...email.to ?? [], ...email.cc ?? []]];
  const [own, delegated] = [mine.filter(each => !each.isDelegated), mine.filter(each => each.isDelegated)];
  const owner = identityAmong(delegated, [{email: session.accounts[email.accountId]?.name}]);
  if (owner) return identityAmong([owner, ...delegated], recipients) ?? owner;
  return identityAmong(own, [...from, ...recipients]) ?? identityAmong(delegated, recipients) ?? mine[0];
}

const signature = identity => identity.textSignature ? `\n\n-- \n${identity.textSignature}` : '';

const attachmentsOf = parts => parts.map(({blobId, name, type, size}) => ({blobId, name, type, size}));

export async function write(fields) {
  const mine = await identities();
  if (await closeComposer()) compose(new Draft({identity: mine[0], text: signature(mine[0]), ...fields}), mine);
}

/** Of a mailto: link (RFC 6068), only the addresses and the subject count. */
export const writeTo = url =>
  write({to: parseAddresses(decodeURIComponent(url.pathname)), subject: url.searchParams.get('subject') ?? ''});

/** @param how 'reply', 'replyAll' or 'forward' */
export async function answer(id, how) {
  const [email, mine] = await Promise.all([loadEmail(view.accountId, id), identities()]);
  const identity = identityFor(email, mine);
  const text = (await textOf(email)).trimEnd();
  const {below, ...fields} = how === 'forward' ? await forward(email, text)
    : reply(email, text, mine.filter(each => !each.isDelegated || each === identity), how === 'replyAll');
  const source = {accountId: email.accountId, id, keyword: how === 'forward' ? '$forwarded' : '$answered'};
  const draft = new Draft({identity, source, text: `${signature(identity)}\n\n${below}\n`, ...fields});
  if (await closeComposer()) compose(draft, mine);
}

const prefixed = (prefix, subject) =>
  subject?.toLowerCase().startsWith(prefix.toLowerCase()) ? subject : `${prefix} ${subject ?? ''}`;

function reply(email, text, mine, toAll) {
  const isMine = person => mine.some(identity => same(identity, person));
  // To answer one's own message is to write to the same people again.
  const authors = email.replyTo ?? email.from ?? [];
  const to = authors.every(isMine) ? email.to ?? [] : authors;
  const others = toAll ? [...email.to ?? [], ...email.cc ?? []] : [];
  const wrote = t('wrote', {date: longDate(email.sentAt ?? email.receivedAt), name: nameOf(email.from?.[0])});
  // RFC 5322, 3.6.4. The first stays, since it names the thread.
  const references = [...email.references ?? email.inReplyTo ?? [], ...email.messageId ?? []];
  references.splice(1, references.length - REFERENCES_MAX);
  return {
    to,
    cc: others.filter((person, i) =>
      !isMine(person) && ![...to, ...others.slice(0, i)].some(each => same(each, person))),
    subject: prefixed('Re:', email.subject),
    inReplyTo: email.messageId,
    references,
    below: `${wrote}\n${text.replace(/^(>?)/gm, (_, quoted) => quoted ? '>>' : '> ')}`,
  };
}

async function forward(email, text) {
  const attachments = attachmentsOf(partsOf(email));
  if (attachments.length && email.accountId !== ownAccount()) {
    const blobIds = attachments.map(each => each.blobId);
    const [{copied}] = await call(ownAccount(), ['Blob/copy', {fromAccountId: email.accountId, blobIds}]);
    attachments.forEach(each => each.blobId = copied[each.blobId]);
  }
  const head = [
    [t('from'), spelledOut(email.from ?? [])],
    [t('date'), longDate(email.sentAt ?? email.receivedAt)],
    [t('subject'), email.subject],
    [t('to'), spelledOut(email.to ?? [])],
    [t('cc'), spelledOut(email.cc ?? [])],
  ].filter(([, value]) => value).map(([label, value]) => `${label}: ${value}`);
  return {
    subject: prefixed('Fwd:', email.subject),
    attachments,
    below: [`----- ${t('forwardedMessage')} -----`, ...head, '', text].join('\n'),
  };
}

export async function editDraft(id) {
  if (!await closeComposer({unlessEditing: id})) return;
  const [email, mine] = await Promise.all([loadEmail(ownAccount(), id), identities()]);
  compose(new Draft({
    id,
    identity: identityAmong(mine, email.from ?? []) ?? mine[0],
    to: email.to ?? [],
    cc: email.cc ?? [],
    bcc: email.bcc ?? [],
    subject: email.subject ?? '',
    text: await textOf(email),
    inReplyTo: email.inReplyTo,
    references: email.references,
    attachments: attachmentsOf(email.attachments),
  }), mine);
}
