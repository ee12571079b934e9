// @ts-check
// Moves that can be taken back: each by its own button, or the latest first by key.
import {h, toast} from './dom.js';
import {t} from './words.js';

/** @typedef {{emailIds: Set<string>, revert: () => Promise<unknown>, notice: HTMLElement}} Move */

const MOVES_MAX = 100;

/** @type {Move[]} */
let moves = [];

/** @type {Promise<unknown>} */
let reverting = Promise.resolve();

/**
 * @param {string} text what was done
 * @param {string[]} emailIds
 * @param {Move['revert']} revert
 */
export function offerUndo(text, emailIds, revert) {
  const notice = toast(text, {action: h('button', {onclick: () => takeBack(move)}, t('undo'))});
  /** @type {Move} */
  const move = {emailIds: new Set(emailIds), revert, notice};
  notice.classList.add('moved');
  moves = [...moves, move].slice(-MOVES_MAX);
}

/**
 * Later moves of the same emails are taken back first, or those would end up in two folders.
 * @param {Move} [move]
 * @returns {Promise<void>}
 */
async function takeBack(move) {
  if (!move || !moves.includes(move)) return;
  const later = moves.slice(moves.indexOf(move) + 1)
    .filter(each => [...each.emailIds].some(id => move.emailIds.has(id))).reverse().map(takeBack);
  moves = moves.filter(each => each !== move);
  move.notice.remove();
  toast(t('undone'));
  reverting = reverting.then(move.revert, move.revert);
  await Promise.all([...later, reverting]);
}

export const undo = () => takeBack(moves.at(-1));
