// @ts-check
// Writes when an event takes place, in the reader's time zone.

const DAY_MILLIS = 86_400_000;
const WEEKDAYS = ['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'];

/** @param {string} time */
const isDate = time => !time.includes('T');

/**
 * A date, or a time without a zone, is the same everywhere: it is read and written as UTC.
 * @param {string} time
 */
const moment = time => new Date(isDate(time) || time.endsWith('Z') ? time : `${time}Z`);

/**
 * @param {string} locale
 * @param {string} time
 * @param {Intl.DateTimeFormatOptions} options
 */
const formatFor = (locale, time, options) =>
  new Intl.DateTimeFormat(locale, {...options, ...!time.endsWith('Z') && {timeZone: 'UTC'}});

/**
 * @param {string} locale
 * @param {string} time
 * @param {Intl.DateTimeFormatOptions} options
 */
export const formatTime = (locale, time, options) => formatFor(locale, time, options).format(moment(time));

/**
 * @param {string} locale
 * @param {string} start
 * @param {string} [end] of whole days, the day after the last
 */
export function formatPeriod(locale, start, end = start) {
  const format = formatFor(locale, start, {
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    ...!isDate(start) && {hour: 'numeric', minute: '2-digit'},
    ...start.endsWith('Z') && {timeZoneName: 'short'},
  });
  const first = moment(start).getTime();
  return format.formatRange(first, Math.max(first, moment(end).getTime() - (isDate(end) ? DAY_MILLIS : 0)));
}

/**
 * @param {string} locale
 * @param {string} days such as "MO,WE"
 * @returns {string} empty for rules such as "2MO"
 */
export function formatWeekdays(locale, days) {
  const numbers = days.split(',').map(day => WEEKDAYS.indexOf(day));
  const aMonday = Date.UTC(2024, 0, 1);
  const format = new Intl.DateTimeFormat(locale, {weekday: 'long', timeZone: 'UTC'});
  return numbers.includes(-1) ? ''
    : new Intl.ListFormat(locale).format(numbers.map(number => format.format(aMonday + number * DAY_MILLIS)));
}

/**
 * A rule's weekdays are those of its own zone. Returns the reader's.
 * @param {string} days such as "MO,WE"
 * @param {string} [start] of an occurrence
 * @param {string} [startDay] its date in the series' zone
 */
export function localWeekdays(days, start, startDay) {
  if (!start?.endsWith('Z') || !startDay) return days;
  const later = new Date(start).getDay() - new Date(startDay).getUTCDay() + 7;
  return days.split(',').map(day => WEEKDAYS.includes(day) ? WEEKDAYS[(WEEKDAYS.indexOf(day) + later) % 7] : day).join();
}
