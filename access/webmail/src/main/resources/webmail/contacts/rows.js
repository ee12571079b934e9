// @ts-check
// The list of contacts. It loads and draws only what is on the screen, so its length does not matter.
import '../rest.js';
import {blank, fill, h} from '../dom.js';
import {quietly} from '../push.js';
import {link} from '../route.js';
import {goInSection, sectionKeys} from '../sections.js';
import {t} from '../words.js';
import {findCards} from './cards.js';
import {summary} from './looks.js';

/** @typedef {import('./cards.js').Card} Card */

const PAGE = 100;
const ROW_REMS = 3.6;
const SPARE_ROWS = 10;

const rows = h('ul.contacts-rows', {onkeydown: pressed});
const end = h('div.contacts-end');
export const scroller = h('div.scroller', {onscroll: draw}, rows, end);
export const count = h('span.muted', {role: 'status'});

/**
 * @typedef {object} Listing
 * @property {string} accountId
 * @property {object} filter
 * @property {string} empty what to say if nothing matches
 * @property {number} total
 * @property {Card[]} cards by position, with gaps
 * @property {Map<number, Promise<void>>} pages
 */

/** @type {Listing} */
let listing = {accountId: '', filter: {}, empty: '', total: 0, cards: [], pages: new Map()};
let latest = listing;

/** @type {Map<string, HTMLElement>} by position and id; a row that stays keeps the focus */
let drawn = new Map();

new ResizeObserver(draw).observe(scroller);

const rowPixels = () => ROW_REMS * parseFloat(getComputedStyle(document.documentElement).fontSize);

/**
 * @param {Listing} into
 * @param {number} at a position on the page that is wanted
 */
function load(into, at) {
  const position = at - at % PAGE;
  if (!into.pages.has(position)) {
    into.pages.set(position, findCards(into.accountId, {filter: into.filter, position, limit: PAGE}).then(found => {
      into.total = found.total;
      found.cards.forEach((card, i) => into.cards[position + i] = card);
      if (into === listing) draw();
    }, failure => {
      into.pages.delete(position);
      throw failure;
    }));
  }
  return into.pages.get(position);
}

/**
 * Loads a list, or the same one anew. The old one shows until then.
 * @param {string} accountId
 * @param {object} filter
 * @param {string} empty
 */
export async function showRows(accountId, filter, empty) {
  const same = JSON.stringify([accountId, filter]) === JSON.stringify([listing.accountId, listing.filter]);
  const fresh = latest = {accountId, filter, empty, total: 0, cards: [], pages: new Map()};
  await Promise.all((same ? visible() : [0]).map(at => load(fresh, at)));
  if (fresh !== latest) return;
  listing = fresh;
  if (!same) scroller.scrollTop = 0;
  draw();
}

/** The first position to draw, and the last. */
function visible() {
  const first = Math.floor(scroller.scrollTop / rowPixels());
  return [Math.max(0, first - SPARE_ROWS), first + Math.ceil(scroller.clientHeight / rowPixels()) + SPARE_ROWS];
}

let loadTimer = 0;

export function draw() {
  const {total, cards, empty} = listing;
  if (!listing.accountId) return;
  rows.style.height = `${total * ROW_REMS}rem`;
  const [first, last] = visible().map(at => Math.min(at, total - 1));
  const focused = document.activeElement?.closest('.contacts-rows a')?.getAttribute('data-card');
  const wanted = new Map();
  for (let at = Math.max(0, first); at <= last; at++) {
    if (!cards[at]) continue;
    const key = `${at} ${JSON.stringify(cards[at])}`;
    wanted.set(key, mark(drawn.get(key) ?? row(cards[at], at), cards[at]));
  }
  drawn.forEach((element, key) => wanted.has(key) || element.remove());
  [...wanted.values()].forEach((element, i) => element.isConnected || rows.insertBefore(element, rows.children[i]));
  drawn = wanted;
  if (focused && !rows.contains(document.activeElement)) focusCard(focused);
  const counted = t('contacts.count', {count: total});
  if (count.textContent !== counted) count.textContent = counted;
  fill(end, !total && blank('contacts', empty));
  // Not every page that the scroll bar is dragged past.
  clearTimeout(loadTimer);
  if (total) loadTimer = setTimeout(() => [first, last].forEach(at => quietly(load(listing, at))), 50);
}

/**
 * @param {Card} card
 * @param {number} at
 */
function row(card, at) {
  const element = h('li', {'aria-posinset': at + 1}, h('a.contacts-row', {'data-card': card.id}, summary(card)));
  element.style.top = `${at * ROW_REMS}rem`;
  return element;
}

/**
 * @param {HTMLElement} element
 * @param {Card} card
 */
function mark(element, card) {
  const keys = sectionKeys();
  const anchor = /** @type {HTMLAnchorElement} */ (element.firstChild);
  element.ariaSetSize = `${listing.total}`;
  anchor.href = link({...keys, section: 'contacts', card: card.id, account: ''});
  anchor.ariaCurrent = keys.card === card.id ? 'true' : null;
  return element;
}

/** @param {string} id */
export const focusCard = id => rows.querySelector(`[data-card="${CSS.escape(id)}"]`)?.focus({preventScroll: true});

/**
 * Goes so many rows further, and opens that one if a contact is open.
 * @param {number} by
 */
export async function step(by) {
  const {card: open} = sectionKeys();
  const from = /** @type {HTMLElement} */ (document.activeElement)?.dataset.card ?? open;
  const now = listing.cards.findIndex(card => card && card.id === from);
  const at = Math.max(0, Math.min(listing.total - 1, now < 0 ? 0 : now + by));
  await load(listing, at);
  if (!listing.cards[at]) return;
  const [top, bottom] = [at * rowPixels(), (at + 1) * rowPixels() - scroller.clientHeight];
  scroller.scrollTop = Math.min(top, Math.max(bottom, scroller.scrollTop));
  draw();
  focusCard(listing.cards[at].id);
  if (open) goInSection({card: listing.cards[at].id, account: ''}, {replace: true});
}

/** @param {KeyboardEvent} event */
function pressed(event) {
  const by = {ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: Infinity, Home: -Infinity}[event.key];
  if (!by) return;
  event.preventDefault();
  step(by);
}
