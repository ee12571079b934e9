// @ts-check
// When an occurrence's reminders are due (RFC 5545, 3.6.6).
import {durationOf, first, isShown, parts, value} from './item.js';
import {instantOf} from './times.js';

/** Mozilla's property has no type, so it is as it was written. @param {string} time */
const instantOrNever = time => Date.parse(time.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)/, '$1-$2-$3T$4:$5:')) || -Infinity;

/**
 * Without those that another program has dismissed (RFC 9074, 6).
 * @param {import('./series.js').Chosen & {event: import('./item.js').Component}} occurrence
 */
export const alarmTimes = ({event, start, end}) => parts(event, 'valarm').filter(isShown).flatMap(alarm => {
  const trigger = first(alarm, 'trigger');
  if (!trigger) return [];
  const [, {related}, type, time] = trigger;
  const due = type === 'duration' ? instantOf(/end/i.test(related) ? end : start) + durationOf(time) : instantOf(time);
  const dismissed = Math.max(instantOrNever(value(alarm, 'acknowledged')), instantOrNever(value(event, 'x-moz-lastack')));
  // A fixed time is repeated in each occurrence of a series, but is not a reminder of those far from it.
  return due > dismissed && (type === 'duration' || !first(event, 'recurrence-id')) ? [due] : [];
});
