// @ts-check
// Copying and moving emails between accounts. An original is removed only once its copy is stored.
import {Refusal, batches, call} from './jmap.js';

/**
 * An email, the folders of the other account that it goes into, and those of its own that it leaves.
 * @typedef {{id: string, into: string[], leave: string[]}} Transfer
 */

const PARTIAL = {partial: true};

/**
 * @param {string[]} folderIds
 * @param {?boolean} value
 */
const patch = (folderIds, value) => Object.fromEntries(folderIds.map(id => [`mailboxIds/${id}`, value]));

/**
 * Transfers all that it can, and then throws the first refusal.
 * @param {string} fromAccountId
 * @param {string} accountId
 * @param {Transfer[]} transfers
 * @param {Transfer[]} [back] takes what would undo it
 */
export async function transfer(fromAccountId, accountId, transfers, back = []) {
  /** @type {object[]} */
  const problems = [];
  for (const batch of batches(transfers)) {
    const copies = await copy(fromAccountId, accountId, batch, problems);
    copies.forEach((id, {into, leave}) => back.push({id, into: leave, leave: into}));
    await removeOriginals(fromAccountId, [...copies.keys()].filter(each => each.leave.length));
  }
  if (problems.length) throw new Refusal(problems[0]);
}

/**
 * @param {string} fromAccountId
 * @param {string} accountId
 * @param {Transfer[]} batch
 * @param {object[]} problems
 * @returns {Promise<Map<Transfer, string>>} the ids of the copies that are stored
 */
async function copy(fromAccountId, accountId, batch, problems) {
  const create = Object.fromEntries(batch.map(({id, into}, i) =>
    [`copy${i}`, {id, mailboxIds: Object.fromEntries(into.map(folderId => [folderId, true]))}]));
  const [{created, notCreated}] = await call(accountId, ['Email/copy', {fromAccountId, create}, PARTIAL]);
  const copies = new Map();
  const present = new Map();
  batch.forEach((each, i) => {
    const problem = notCreated?.[`copy${i}`];
    if (!problem) copies.set(each, created[`copy${i}`].id);
    else if (problem.existingId) present.set(each, problem.existingId);
    else problems.push(problem);
  });
  if (present.size) {
    // The account has these already, perhaps in another folder.
    const update = Object.fromEntries([...present].map(([{into}, id]) => [id, patch(into, true)]));
    const [{notUpdated}] = await call(accountId, ['Email/set', {update}, PARTIAL]);
    present.forEach((id, each) => notUpdated?.[id] ? problems.push(notUpdated[id]) : copies.set(each, id));
  }
  return copies;
}

/**
 * @param {string} accountId
 * @param {Transfer[]} moved
 */
async function removeOriginals(accountId, moved) {
  if (!moved.length) return;
  const leaving = new Map(moved.map(({id, leave}) => [id, leave]));
  const [{list}] = await call(accountId, ['Email/get', {ids: [...leaving.keys()], properties: ['mailboxIds']}]);
  /** @type {{destroy: string[], update: Record<string, object>}} */
  const changes = {destroy: [], update: {}};
  for (const {id, mailboxIds} of list) {
    const leave = leaving.get(id) ?? [];
    if (Object.keys(mailboxIds).every(folderId => leave.includes(folderId))) changes.destroy.push(id);
    else changes.update[id] = patch(leave, null);
  }
  await call(accountId, ['Email/set', changes]);
}
