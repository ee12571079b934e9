// @ts-check
// Recurrence rules (RFC 5545, 3.3.10), as jCal has them: {freq: 'WEEKLY', byday: ['MO', 'WE'], count: 5}.
import ICAL from '#ical';
import {DAY, localText, wallOf} from './times.js';

/** @typedef {Record<string, any>} Rule */

export const WEEKDAYS = ['SU', 'MO', 'TU', 'WE', 'TH', 'FR', 'SA'];

/** @type {Record<string, string[] | undefined>} */
const PARTS = {DAILY: [], WEEKLY: ['byday'], MONTHLY: ['byday', 'bymonthday'], YEARLY: ['bymonth', 'bymonthday']};
const STEPS_MAX = 100_000;

/** @type {(part: any) => any[]} */
export const listOf = part => [part ?? []].flat();

/** @param {number} wall */
export function dayOf(wall) {
  const date = new Date(wall);
  const weekday = WEEKDAYS[date.getUTCDay()];
  return {
    weekday,
    day: date.getUTCDate(),
    month: date.getUTCMonth() + 1,
    nth: Math.ceil(date.getUTCDate() / 7),
    isLast: new Date(wall + 7 * DAY).getUTCMonth() !== date.getUTCMonth(),
  };
}

/** Whether the editor's fields can say all of it. @param {Rule} rule */
export function isSimple(rule) {
  const allowed = PARTS[rule.freq];
  const used = Object.keys(rule).filter(part => !['freq', 'interval', 'count', 'until', 'wkst'].includes(part));
  if (!allowed || used.some(part => !allowed.includes(part))) return false;
  if (rule.freq === 'WEEKLY') return listOf(rule.byday).every(day => WEEKDAYS.includes(day));
  return used.every(part => listOf(rule[part]).length === 1) && !(rule.bymonthday < 0)
    && (!rule.byday || !rule.bymonthday && /^(\+?[1-4]|-1)\D\D$/.test(rule.byday));
}

/**
 * The rule for a series whose start moves. Undefined if there is no such rule.
 * @param {Rule} rule
 * @param {number} days
 * @param {number} wall of an occurrence after the move
 * @returns {Rule | undefined}
 */
export function moved(rule, days, wall) {
  if (!days) return rule;
  if (!Object.keys(rule).some(part => part.startsWith('by'))) return rule;
  if (!isSimple(rule)) return undefined;
  const turned = (/** @type {number} */ index) => ((index + days) % 7 + 7) % 7;
  if (rule.freq === 'WEEKLY') {
    const byday = listOf(rule.byday).map(day => WEEKDAYS[turned(WEEKDAYS.indexOf(day))]);
    // With weeks left out, the days stay together only if the week's start moves too. It counts from 1 for Sunday.
    return {...rule, byday, ...rule.interval > 1 && byday.length > 1 && {wkst: turned((rule.wkst ?? 2) - 1) + 1}};
  }
  const {weekday, day, month, nth, isLast} = dayOf(wall);
  const place = nth > 4 || isLast && /^-/.test(rule.byday) ? -1 : nth;
  return {...rule, ...rule.byday && {byday: `${place}${weekday}`}, ...rule.bymonthday && {bymonthday: day},
    ...rule.bymonth && {bymonth: month}};
}

/**
 * The first day from `wall` on that fits a simple rule, since a series must start with an occurrence.
 * @param {Rule} rule
 * @param {number} wall
 */
export function firstFit(rule, wall) {
  for (let at = wall; isSimple(rule) && at < wall + 8 * 366 * DAY; at += DAY) {
    const {weekday, day, month, nth, isLast} = dayOf(at);
    const names = [weekday, `${nth}${weekday}`, `+${nth}${weekday}`, isLast && `-1${weekday}`];
    if ((!rule.byday || listOf(rule.byday).some(each => names.includes(each)))
      && +(rule.bymonthday ?? day) === day && +(rule.bymonth ?? month) === month) return at;
  }
  return wall;
}

/**
 * The dates that a rule gives before `wall`.
 * @param {Rule} rule
 * @param {number} start
 * @param {number} wall
 */
export function datesBefore(rule, start, wall) {
  const dates = ICAL.Recur.fromData(/** @type {any} */ (rule)).iterator(ICAL.Time.fromDateTimeString(localText(start)));
  const walls = [];
  for (let next = dates.next(); next && walls.length < STEPS_MAX && `${next}` < localText(wall); next = dates.next()) {
    walls.push(wallOf(`${next}`));
  }
  return walls;
}
