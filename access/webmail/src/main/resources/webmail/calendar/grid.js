// @ts-check
// The day, week, month and agenda views, which FullCalendar draws.
import {Calendar as FullCalendar} from 'fullcalendar';
import {Refusal} from '../jmap.js';
import {route} from '../route.js';
import {goInSection} from '../sections.js';
import {locale, t} from '../words.js';
import {calendars, isHidden, titleOf} from './calendars.js';
import {showEvent} from './details.js';
import {editEvent} from './editor.js';
import {answerOf, isGuest, isOff, mayChange, occurrences, saveEdit, summaryOf} from './events.js';
import {askScope, mayLoseExceptions} from './questions.js';
import {mayBookRooms} from './rooms.js';
import {DAY, HOUR, LOCAL, dateText, isDate, utcText, wallOf} from './times.js';

/** @typedef {import('./events.js').Occurrence} Occurrence */
/** @typedef {{start: ?Date, end: ?Date, allDay: boolean}} Span */

/** @type {Record<string, {type: string, days: number}>} with the days of a step */
export const VIEWS = {
  day: {type: 'timeGridDay', days: 1},
  week: {type: 'timeGridWeek', days: 7},
  month: {type: 'dayGridMonth', days: 0},
  agenda: {type: 'agenda', days: 14},
};

const RETRY_MILLIS = 10_000;

/** @type {Map<string, {key: string, found: ReturnType<typeof occurrences>}>} by calendar, what was last asked for */
const asked = new Map();

/** @type {(calendar: import('./calendars.js').Calendar, from: number, to: number) => ReturnType<typeof occurrences>} */
function cached(calendar, from, to) {
  const key = JSON.stringify([calendar, from, to]);
  const last = asked.get(calendar.href);
  if (last?.key === key) return last.found;
  const found = occurrences(calendar, from, to);
  asked.set(calendar.href, {key, found});
  found.catch(() => asked.delete(calendar.href));
  return found;
}

/** @param {Occurrence} occurrence */
function eventOf(occurrence) {
  const {calendar, href, id, start, end} = occurrence;
  const look = isOff(occurrence) ? 'off' : answerOf(occurrence) === 'needs-action' ? 'open' : 'firm';
  return {id: `${href} ${id}`, title: summaryOf(occurrence), start, end, allDay: isDate(start), color: calendar.colour,
    editable: mayChange(occurrence) && !isGuest(occurrence), className: `calendar-event calendar-${look}`,
    extendedProps: {occurrence: () => occurrence}};
}

/** @param {Span} span */
function periodOf({start, end, allDay}) {
  const from = Number(start);
  if (!allDay) return {start: utcText(from), end: utcText(end ? Number(end) : from + HOUR)};
  const date = dateText(LOCAL.toWall(from));
  return {start: date, end: dateText(end ? LOCAL.toWall(Number(end)) : wallOf(date) + DAY)};
}

/** @param {{event: Span & {extendedProps: Record<string, any>}, revert: () => void}} change */
async function dragged({event, revert}) {
  /** @type {Occurrence} */
  const chosen = event.extendedProps.occurrence();
  const times = periodOf(event);
  if (!event.end && !event.allDay && chosen.start === chosen.end) times.end = times.start;
  let saved = false;
  try {
    const scope = await askScope(chosen, 'move');
    saved = Boolean(scope && await saveEdit(chosen, scope, {times}, mayLoseExceptions, mayBookRooms));
  } finally {
    if (!saved) revert();
  }
}

/** The week begins where the reader's region has it. */
function firstDay() {
  const region = /** @type {any} */ (new Intl.Locale(locale));
  return ((region.getWeekInfo?.() ?? region.weekInfo)?.firstDay ?? (locale === 'en-US' ? 7 : 1)) % 7;
}

/** @returns {import('fullcalendar').CalendarOptions} */
const looks = () => ({
  locale,
  firstDay: firstDay(),
  headerToolbar: false,
  height: '100%',
  borderless: true,
  nowIndicator: true,
  dayMaxEvents: true,
  fixedWeekCount: false,
  eventMaxStack: 4,
  slotEventOverlap: false,
  scrollTime: '07:30',
  scrollTimeReset: false,
  snapDuration: '00:15',
  eventTimeFormat: {hour: 'numeric', minute: '2-digit'},
  slotHeaderFormat: {hour: 'numeric', minute: '2-digit'},
  views: {
    agenda: {type: 'list', duration: {days: VIEWS.agenda.days}, listItemEventTimeClass: 'calendar-when'},
    timeGrid: {
      dayMaxEvents: 4,
      dayHeaderContent: ({date, isNarrow}) =>
        date.toLocaleDateString(locale, {weekday: isNarrow ? 'narrow' : 'short', day: 'numeric'}),
      columnEventTitleClass: ({isShort, isNarrow}) => isShort || isNarrow ? '' : 'calendar-wrapped',
      columnEventTimeClass: ({isNarrow}) => isNarrow ? 'unseen' : '',
    },
    timeGridWeek: {titleFormat: {year: 'numeric', month: 'short', day: 'numeric'}},
  },
  blockEventClass: 'calendar-block',
  popoverClass: 'calendar-more',
  dayCellTopInnerClass: day => day.isToday ? 'calendar-today' : '',
  dayHeaderInnerClass: day => day.isToday && day.view.type !== VIEWS.month.type ? 'calendar-today' : '',
  allDayText: t('calendar.allDay'),
  noEventsText: t('calendar.none'),
  closeHint: t('close'),
  eventsHint: t('calendar.events'),
  timedText: t('calendar.timed'),
  navLinkHint: date => t('calendar.showDay', {date}),
  moreLinkText: count => `+${count}`,
  moreLinkHint: count => t('calendar.more', {count}),
});

/**
 * @param {HTMLElement} area
 * @param {(title: string) => void} titled
 * @param {(text: string) => void} complain
 */
export function startGrid(area, titled, complain) {
  let retry = 0;
  let isDrawn = false;
  let isHeld = false;
  let isStale = false;

  /** One calendar that fails leaves the others in view. @param {{start: Date, end: Date}} range */
  async function events({start, end}) {
    const problems = /** @type {string[]} */ ([]);
    clearTimeout(retry);
    const lists = await Promise.all(calendars.filter(each => !isHidden(each)).map(async calendar => {
      const name = titleOf(calendar);
      try {
        const {list, omitted} = await cached(calendar, start.getTime(), end.getTime());
        if (omitted) problems.push(t('calendar.omitted', {name, count: omitted}));
        return list;
      } catch (failure) {
        if (!(failure instanceof Refusal)) throw failure;
        problems.push(`${name}: ${failure.message}`);
        clearTimeout(retry);
        retry = setTimeout(reload, RETRY_MILLIS);
        return [];
      }
    }));
    complain(problems.join(' '));
    return lists.flat().map(eventOf);
  }

  /** An event must not change under the pointer. @param {boolean} held */
  const hold = held => () => {
    isHeld = held;
    if (isStale) setTimeout(reload);
  };

  function reload() {
    isStale = isHeld || route().section !== 'calendar';
    if (isStale || !isDrawn) return;
    view.refetchEvents();
    titled(view.view.title);
  }

  const view = new FullCalendar(area, {
    ...looks(),
    events,
    lazyFetching: false,
    eventInteractive: true,
    selectable: true,
    selectMirror: true,
    selectMinDistance: 5,
    longPressDelay: 500,
    navLinks: true,
    navLinkDayClick: date => goInSection({view: 'day', date: dateText(LOCAL.toWall(date.getTime()))}),
    loading: busy => area.ariaBusy = `${busy}`,
    dateClick: ({date, allDay}) => editEvent(periodOf({start: date, end: null, allDay})),
    select: span => editEvent(periodOf(span)).finally(() => view.unselect()),
    eventClick: ({event}) => showEvent(event.extendedProps.occurrence()),
    eventDrop: dragged,
    eventResize: dragged,
    eventDragStart: hold(true),
    eventDragStop: hold(false),
    eventResizeStart: hold(true),
    eventResizeStop: hold(false),
  });

  /** @type {(name: string, date: string) => void} */
  function show(name, date) {
    view.changeView(VIEWS[name].type, date);
    if (!isDrawn) view.render();
    isDrawn = true;
    if (isStale) reload();
    titled(view.view.title);
  }

  return {show, reload};
}
