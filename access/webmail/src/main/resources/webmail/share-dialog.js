// @ts-check
// Sharing a folder with colleagues, and taking that back (RFC 9670).
import {dialog, form} from './dialogs.js';
import {field, h, iconButton, select, toast} from './dom.js';
import {folderById, loadFolders} from './folders.js';
import {Refusal, batches, call, ownAccount} from './jmap.js';
import {t} from './words.js';

/** @typedef {Record<string, boolean>} Rights */
/** @typedef {{id: string, name: string, email: ?string}} Principal */

/**
 * All readers of a folder share its unread marks, so those who only read must not change them.
 * @type {Record<string, string[]>}
 */
const LEVELS = {
  read: ['mayReadItems'],
  edit: ['mayReadItems', 'mayAddItems', 'mayRemoveItems', 'maySetSeen', 'maySetKeywords'],
};

/** @param {string} level */
const rightsOf = level => Object.fromEntries(LEVELS[level].map(right => [right, true]));

/**
 * 'custom' for rights that another program has set.
 * @param {Rights} rights
 */
const levelOf = rights => Object.keys(LEVELS)
  .find(level => Object.keys(rights).every(right => rights[right] === LEVELS[level].includes(right))) ?? 'custom';

/** @param {string[]} levels */
const options = levels => levels.map(level => [level, t(`share.${level}`)]);

/**
 * @param {string} address
 * @param {string} accountId
 * @returns {Promise<string>} the principal's id
 */
async function findColleague(address, accountId) {
  const [{ids}] = await call(ownAccount(), ['Principal/query', {filter: {email: address}}]);
  const [{list}] = await call(ownAccount(), ['Principal/get', {ids}]);
  // An alias gives its user. A part of an address is not enough.
  const found = list.find((/** @type {Principal} */ each) => each.email === address || !each.email?.includes(address));
  if (!found) throw new Refusal({detail: t('share.unknown', {address})});
  if (found.accounts?.[accountId] && accountId === ownAccount()) throw new Refusal({detail: t('share.self')});
  return found.id;
}

/** @param {{accountId: string, id: string, label: string}} folder */
export async function shareFolder({accountId, id, label}) {
  const people = h('ul');
  const address = h('input',
    {name: 'address', required: true, inputmode: 'email', autocomplete: 'off', autocapitalize: 'off', autofocus: true});

  /**
   * @param {string} principalId
   * @param {?Rights} rights
   */
  async function grant(principalId, rights) {
    try {
      await call(accountId, ['Mailbox/set', {update: {[id]: {[`shareWith/${principalId}`]: rights}}}]);
    } finally {
      await loadFolders(accountId);
      await draw();
      address.focus();
    }
  }

  /**
   * @param {Principal} principal
   * @param {Rights} rights
   */
  function row(principal, rights) {
    const name = principal.email ?? t('share.everyone');
    const level = levelOf(rights);
    const choice = select({
      'aria-label': t('share.accessOf', {name}),
      onchange: () => grant(principal.id, rightsOf(choice.value)),
    }, options([...new Set([...Object.keys(LEVELS), level])]), level);
    return h('li', h('div', h('bdi', name)), choice, iconButton('close', t('share.stop', {name}),
      {onclick: () => grant(principal.id, null).then(() => toast(t('share.stopped', {name})))}));
  }

  async function draw() {
    const shared = folderById(accountId, id)?.shareWith ?? {};
    /** @type {Principal[]} */
    const principals = [];
    for (const ids of batches(Object.keys(shared))) {
      const [{list}] = await call(ownAccount(), ['Principal/get', {ids, properties: ['name', 'email']}]);
      principals.push(...list);
    }
    people.replaceChildren(...principals.map(principal => row(principal, shared[principal.id])));
  }

  await draw();
  await dialog(t('share.title', {folder: label}), () => form(async (/** @type {Record<string, string>} */ values) => {
    await grant(await findColleague(values.address.trim().toLowerCase(), accountId), rightsOf(values.level));
    address.value = '';
  },
  h('p.muted', t('share.lead')),
  field(t('share.address'), address),
  h('div.entry', field(t('share.access'), select({name: 'level'}, options(Object.keys(LEVELS)))),
    h('button.primary', t('share.add'))),
  h('div.items.shares', people)), 'sharing');
}
