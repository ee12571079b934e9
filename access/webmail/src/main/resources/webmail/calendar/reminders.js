// @ts-check
// Shows reminders when they are due, in every section. What was dismissed is remembered by this browser.
import '../rest.js';
import {html, render} from 'lit-html';
import {repeat} from 'lit-html/directives/repeat.js';
import {h, preference} from '../dom.js';
import {formatPeriod} from '../event-time.js';
import {session} from '../jmap.js';
import {notify} from '../notices.js';
import {quietly} from '../push.js';
import {link} from '../route.js';
import {loadLook} from '../sections.js';
import {picture} from '../templates.js';
import {locale, t} from '../words.js';
import {alarmTimes} from './alarms.js';
import {calendarEvents, calendars, loadCalendars, watchCalendars} from './calendars.js';
import {isOff, occurrences, summaryOf} from './events.js';
import {value} from './item.js';
import {DAY, HOUR, LOCAL, MINUTE, dateText, instantOf} from './times.js';

/** @typedef {import('./events.js').Occurrence} Occurrence */
/** @typedef {{occurrence: Occurrence, times: number[]}} Watched */

const AHEAD_MILLIS = 15 * DAY;
const SNOOZE_MINUTES = 5;
const LINGER_MILLIS = 15 * MINUTE;
const LOOK_MILLIS = 5000;

/** @type {Map<string, {key: string, watched: Watched[]}>} by calendar */
const coming = new Map();
const panel = h('aside.calendar-due', {'aria-live': 'polite', hidden: true});

/** @type {Set<string>} */
const announced = new Set();

/** @returns {Record<string, number>} by reminder, the time until which it stays away */
const silenced = () => JSON.parse(preference(`reminders.${session.username}`) || '{}');

/** @type {(key: string, until: number) => void} */
function silence(key, until) {
  const kept = Object.entries(silenced()).filter(([, time]) => time > Date.now());
  preference(`reminders.${session.username}`, JSON.stringify({...Object.fromEntries(kept), [key]: until}));
  draw();
}

function due() {
  const [now, away] = [Date.now(), silenced()];
  return calendars.flatMap(each => coming.get(each.href)?.watched ?? []).flatMap(({occurrence, times}) => {
    const last = Math.max(...times.filter(time => time <= now));
    const ends = Math.max(instantOf(occurrence.end), last + LINGER_MILLIS);
    const key = `${value(occurrence.event, 'uid')} ${occurrence.start} ${last}`;
    return last > -Infinity && now < ends && !(away[key] > now) ? [{occurrence, key, ends}] : [];
  }).sort((a, b) => instantOf(a.occurrence.start) - instantOf(b.occurrence.start));
}

async function draw() {
  if (due().length) await loadLook('calendar');
  const shown = due();
  panel.hidden = !shown.length;
  for (const key of announced) if (!shown.some(each => each.key === key)) announced.delete(key);
  if (!shown.length) return;
  panel.ariaLabel = t('calendar.reminders');
  render(repeat(shown, each => each.key, ({occurrence, key, ends}) => {
    const [title, when] = [summaryOf(occurrence), formatPeriod(locale, occurrence.start, occurrence.end)];
    const place = {section: 'calendar', view: 'day', date: dateText(LOCAL.toWall(instantOf(occurrence.start)))};
    if (!announced.has(key)) notify(title, {body: when, tag: key, data: place});
    announced.add(key);
    return html`<div class="calendar-row">${picture('bell')}<div>
      <a href=${link(place)}><bdi>${title}</bdi></a><small>${when}</small><small>${value(occurrence.event, 'location')}</small>
      <div class="buttons">
        <button @click=${() => silence(key, Date.now() + SNOOZE_MINUTES * MINUTE)}
          >${t('calendar.snooze', {count: SNOOZE_MINUTES})}</button>
        <button @click=${() => silence(key, ends)}>${t('calendar.dismiss')}</button>
      </div></div></div>`;
  }), panel);
}

/** Reads a calendar again if it has changed, and every hour. */
async function refresh() {
  const now = Date.now();
  await Promise.all(calendars.filter(each => !each.isShared).map(async calendar => {
    const key = `${calendar.tag} ${Math.floor(now / HOUR)}`;
    const last = coming.get(calendar.href);
    if (last?.key === key) return;
    const entry = {key, watched: last?.watched ?? []};
    coming.set(calendar.href, entry);
    try {
      const {list} = await occurrences(calendar, now, now + AHEAD_MILLIS, {withAlarms: true});
      entry.watched = list.filter(each => !isOff(each)).map(occurrence => ({occurrence, times: alarmTimes(occurrence)}));
    } catch (failure) {
      setTimeout(() => entry.key = '', MINUTE);
      throw failure;
    }
  })).finally(draw);
}

export function startReminders() {
  const look = () => quietly(refresh());
  document.body.append(panel);
  calendarEvents.addEventListener('change', look);
  addEventListener('storage', look);
  setInterval(look, LOOK_MILLIS);
  watchCalendars();
  if (calendars.length) look();
  else quietly(loadCalendars());
}
