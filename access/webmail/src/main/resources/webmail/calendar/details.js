// @ts-check
// The dialog that shows an event, with its guests' answers and the reader's own.
import {dialog, form} from '../dialogs.js';
import {h, icon, nameOf} from '../dom.js';
import {formatPeriod} from '../event-time.js';
import {repetition} from '../invitation.js';
import {knows, locale, t} from '../words.js';
import {account, titleOf} from './calendars.js';
import {editEvent} from './editor.js';
import {answerOf, fetchItem, isPrivate, mayChange, removeEvent, saveEdit, summaryOf} from './events.js';
import {leadLabel} from './fields.js';
import {attendeesOf, leadsOf, organizerOf, says, startOf, value} from './item.js';
import {attachmentList, joinButton, linked, shownNotes} from './notes.js';
import {askScope} from './questions.js';
import {isSimple, listOf} from './rule.js';
import {ruleOf} from './series.js';
import {swatch} from './side.js';
import {dateText, instantOf} from './times.js';

/** @typedef {import('./events.js').Occurrence} Occurrence */

const ANSWERS = ['accepted', 'tentative', 'declined'];

/** @type {(picture: string, ...content: unknown[]) => HTMLElement} */
const row = (picture, ...content) => h('div.calendar-row', icon(picture), h('div', content));

/** @param {import('./item.js').Person} person */
function answerBadge({status = '', delivery = '', isUninvited}) {
  if (isUninvited) return h('span.badge.warn', t('calendar.uninvited'));
  if (/^[35]/.test(delivery)) return h('span.badge.bad', t('calendar.undelivered'));
  return h('span.badge', {class: {declined: 'bad', accepted: ''}[status] ?? 'warn'},
    knows(`event.${status}`) && ANSWERS.includes(status) ? t(`event.${status}`) : t('calendar.unanswered'));
}

/** @param {import('./item.js').Component} event */
function people(event) {
  const organizer = organizerOf(event);
  const guests = attendeesOf(event).filter(each => each.email !== organizer?.email);
  /** @type {(person: import('./item.js').Person, note: HTMLElement) => HTMLElement} */
  const line = (person, note) => h('li', h('span', h('bdi', nameOf(person)), person.name && h('small', person.email)), note);
  return guests.length > 0 && row('public', h('ul.calendar-people',
    organizer && line(organizer, h('small', t('event.organizer'))), guests.map(each => line(each, answerBadge(each)))));
}

/** The rule and the zone are not in what the server expands. @param {Occurrence} chosen */
async function seriesNote(chosen) {
  const {item} = await fetchItem(chosen.href);
  const rule = item.main && ruleOf(item.main);
  const repeats = rule && {frequency: isSimple(rule) ? rule.freq.toLowerCase() : '', interval: rule.interval ?? 1,
    days: listOf(rule.byday).join(), count: rule.count, until: rule.until};
  const clock = item.clock(startOf(item.main ?? item.events[0]));
  const start = chosen.id ?? chosen.start;
  const startDay = dateText(clock.toWall(instantOf(start)));
  return [repetition({repeats, isOccurrence: true, start, startDay}), clock.tzid && t('calendar.plannedIn', {zone: clock.tzid})]
    .filter(Boolean).join(' · ');
}

/** @param {Occurrence} chosen */
export async function showEvent(chosen) {
  const {calendar, event, start, end} = chosen;
  const [location, description, leads] = [value(event, 'location'), value(event, 'description'), leadsOf(event)];
  const answer = answerOf(chosen);
  const isCancelled = says(event, 'status', 'CANCELLED');
  const [join, files] = [!isCancelled && joinButton(event), attachmentList(event)];
  const series = h('small');
  if (chosen.id) seriesNote(chosen).then(text => series.textContent = text, () => series.textContent = t('event.repeats'));

  /** @type {(close: (next?: unknown) => void, act: string) => Promise<void>} */
  async function submit(close, act) {
    if (act === 'edit') return close(true);
    const scope = await askScope(chosen, act === 'delete' ? act : 'answer');
    if (!scope) return;
    await (act === 'delete' ? removeEvent(chosen, scope)
      : saveEdit(chosen, scope, {answer: {addresses: calendar.addresses, status: act}}));
    close();
  }

  const edits = await dialog(summaryOf(chosen), close => form(
    (/** @type {unknown} */ _, /** @type {HTMLButtonElement} */ button) => submit(close, button.value),
    isCancelled && h('p', h('span.badge.bad', t('event.kind.cancellation'))),
    row('scheduled', h('div', formatPeriod(locale, start, end)), series),
    location && row('place', h('bdi', linked(location))),
    join && row('call', join),
    people(event),
    description && row('drafts', h('div.calendar-notes', {tabindex: 0}, shownNotes(description))),
    files && row('attach', files),
    leads.length > 0 && row('bell', leads.map(leadLabel).join(', ')),
    h('div.calendar-row', swatch(calendar), h('div', h('bdi', titleOf(calendar)),
      calendar.isShared && h('small', ` · ${calendar.owner}`), isPrivate(event) && h('small', ` · ${t('calendar.private')}`))),
    answer && !isCancelled && account.schedules && mayChange(chosen)
      && h('div.event-answers', {role: 'group', 'aria-label': t('event.answer')}, ANSWERS.map(each =>
        h('button', {value: each, 'aria-pressed': `${each === answer}`}, icon('check'), t(`event.answer.${each}`)))),
    mayChange(chosen) && h('div.buttons',
      h('button', {value: 'delete'}, t('delete')), h('button.primary', {value: 'edit', autofocus: true}, t('calendar.edit')))),
  'calendar-details');
  if (edits) await editEvent(chosen);
}
