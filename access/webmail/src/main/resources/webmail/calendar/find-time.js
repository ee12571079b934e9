// @ts-check
// Shows when people are busy, and suggests times at which all are free (RFC 6638, 5).
import {html, render} from 'lit-html';
import {buttons, dialog, form} from '../dialogs.js';
import {h, nameOf} from '../dom.js';
import {optional, picture} from '../templates.js';
import {locale, t} from '../words.js';
import {account} from './calendars.js';
import {CALENDAR_TYPE, addressIn, below, dav, parseXml, textBelow} from './dav.js';
import {Item, all, durationOf, parts} from './item.js';
import {DAY, HOUR, LOCAL, freeStarts, instantOf, isDate, lengthOf, midnight, overlap, utcText} from './times.js';

/** @typedef {import('./item.js').Person} Person */
/** @typedef {import('./times.js').Period} Period */
/** @typedef {{period: Period, addresses: string[]}} Booked the event itself, which is no obstacle */

const SEARCHED_DAYS = 14;
const SUGGESTIONS = 6;

/** @type {(period: Period, cut: Period) => Period[]} */
export const outside = (period, cut) => !overlap(period, cut) ? [period]
  : [{start: period.start, end: cut.start}, {start: cut.end, end: period.end}]
    .filter(({start, end}) => instantOf(start) < instantOf(end));

/**
 * By address; those of whom nothing is known are left out.
 * @type {(people: Person[], from: number, to: number, booked?: Booked) => Promise<Map<string, Period[]>>}
 */
export async function busyTimes(people, from, to, booked) {
  const request = new Item();
  /** @type {(name: string, instant: number) => import('./item.js').Property} */
  const time = (name, instant) => [name, {}, 'date-time', utcText(instant)];
  /** @type {(name: string, email: string) => import('./item.js').Property} */
  const person = (name, email) => [name, {}, 'cal-address', `mailto:${email}`];
  request.root[1].push(['method', {}, 'text', 'REQUEST']);
  request.root[2].push(['vfreebusy', [['uid', {}, 'text', crypto.randomUUID()], time('dtstamp', Date.now()),
    time('dtstart', from), time('dtend', to), person('organizer', account.addresses[0]),
    ...people.map(each => person('attendee', each.email))], []]);
  const {text} = await dav('POST', account.outbox, request.text(), CALENDAR_TYPE);
  return new Map(below(parseXml(text), 'response').filter(each => textBelow(each, 'request-status').startsWith('2')).map(each => {
    const address = addressIn(textBelow(each, 'recipient'));
    const periods = parts(new Item(textBelow(each, 'calendar-data')).root, 'vfreebusy').flatMap(part => all(part, 'freebusy'))
      .filter(([, {fbtype}]) => !/^free$/i.test(fbtype)).flatMap(property => property.slice(3))
      .map(([start, end]) => ({start, end: end.includes('P') ? utcText(instantOf(start) + durationOf(end)) : end}));
    return [address, booked?.addresses.includes(address) ? periods.flatMap(period => outside(period, booked.period)) : periods];
  }));
}

/** @type {(options: Intl.DateTimeFormatOptions) => Intl.DateTimeFormat} */
const format = options => new Intl.DateTimeFormat(locale, options);

/**
 * Resolves to the chosen time, or to undefined.
 * @param {Person[]} invited
 * @param {Period} planned
 * @param {Booked} [booked]
 * @returns {Promise<Period | undefined>}
 */
export async function findTime(invited, planned, booked) {
  const people = [...new Map(invited.map(each => [each.email.toLowerCase(), {...each, email: each.email.toLowerCase()}])).values()];
  const length = isDate(planned.start) ? HOUR : lengthOf(planned) || HOUR;
  const clock = format({timeStyle: 'short'});
  const board = h('div.calendar-board');
  let start = instantOf(planned.start) + (isDate(planned.start) ? 9 * HOUR : 0);
  let [from, busy] = [Infinity, /** @type {Map<string, Period[]>} */ (new Map())];
  const period = () => ({start: utcText(start), end: utcText(start + length)});

  /** @param {number} next */
  async function choose(next) {
    const first = LOCAL.toInstant(midnight(LOCAL.toWall(next)));
    if (first < from || next + length > from + SEARCHED_DAYS * DAY) {
      busy = await busyTimes(people, first, first + SEARCHED_DAYS * DAY + length, booked);
      from = first;
    }
    start = next;
    draw();
  }

  function draw() {
    const day = midnight(LOCAL.toWall(start));
    const hour = (LOCAL.toWall(start) - day) / HOUR;
    const [first, last] = [Math.min(8, Math.floor(hour)), Math.min(24, Math.max(18, Math.ceil(hour + length / HOUR)))];
    const [left, right] = [first, last].map(each => LOCAL.toInstant(day + each * HOUR));
    const share = (/** @type {number} */ at) => 100 * Math.min(1, Math.max(0, (at - left) / (right - left)));
    /** @type {(look: string, span: Period) => unknown} */
    const bar = (look, span) => html`<i class=${look}
      style="left: ${share(instantOf(span.start))}%; right: ${100 - share(instantOf(span.end))}%"></i>`;
    const clicked = (/** @type {MouseEvent} */ {currentTarget, clientX}) => {
      const {x, width} = /** @type {HTMLElement} */ (currentTarget).getBoundingClientRect();
      choose(left + Math.floor((clientX - x) / width * (last - first) * 2) * HOUR / 2);
    };
    /** @type {(name: string, label: string, by: number) => unknown} */
    const arrow = (name, label, by) => html`<button type="button" class="icon" title=${label} aria-label=${label}
      @click=${() => choose(LOCAL.toInstant(LOCAL.toWall(start) + by * DAY))}>${picture(name)}</button>`;
    const free = freeStarts([...busy.values()].flat(),
      {from: Math.max(from, Date.now()), to: from + SEARCHED_DAYS * DAY, length, most: SUGGESTIONS});
    render(html`
      <div class="line">${arrow('back', t('calendar.dayBefore'), -1)}${arrow('next', t('calendar.dayAfter'), 1)}
        <h3 aria-live="polite">${format({dateStyle: 'full', timeStyle: 'short'}).formatRange(start, start + length)}</h3></div>
      <div class="calendar-hours" aria-hidden="true">${Array.from({length: last - first},
        (_, i) => html`<small>${optional(i % 2 === 0 && clock.format(left + i * HOUR))}</small>`)}</div>
      <ul>${people.map(person => {
        const times = busy.get(person.email);
        const state = !times ? 'unknown' : times.some(each => overlap(each, period())) ? 'busy' : 'free';
        return html`<li><span class="line"><bdi>${nameOf(person)}</bdi>
          <span class="badge ${{unknown: 'warn', busy: 'bad', free: ''}[state]}">${t(`calendar.${state}`)}</span></span>
          <div class="calendar-track" style="--hours: ${last - first}" @click=${clicked}>${times?.filter(each => overlap(each,
            {start: utcText(left), end: utcText(right)})).map(each => bar('taken', each))}${bar('wanted', period())}</div></li>`;
      })}</ul>
      <h3>${t(free.length ? 'calendar.allFree' : 'calendar.neverFree')}</h3>
      <div class="calendar-slots">${free.map(each => html`<button type="button" aria-pressed=${each === start}
        @click=${() => choose(each)}>${format({weekday: 'short', day: 'numeric', month: 'short'}).format(each)},
        ${clock.format(each)}</button>`)}</div>`, board);
  }

  await choose(start);
  return dialog(t('calendar.findTime'), close => form(() => close(period()), board, buttons(close, t('calendar.useTime'))), 'broad');
}
