// @ts-check
// The calendar section's entry (sections.js). Keys of its address: view, date.
import '../rest.js';
import {html, render} from 'lit-html';
import {blank, h, icon, preference} from '../dom.js';
import {Refusal} from '../jmap.js';
import {goInSection, sectionKeys} from '../sections.js';
import {optional, picture} from '../templates.js';
import {t} from '../words.js';
import {calendarEvents, calendars, loadCalendars, watchCalendars} from './calendars.js';
import {editEvent} from './editor.js';
import {VIEWS, startGrid} from './grid.js';
import {calendarList, drawCalendarList} from './side.js';
import {DAY, HOUR, LOCAL, dateText, midnight, utcText, wallOf} from './times.js';

const head = h('div.calendar-head');
const problem = h('p.problem', {role: 'alert'});
const waiting = h('div');
const datePicker = h('input', {type: 'date', min: '1900-01-01', max: '2999-12-31', 'aria-label': t('calendar.goTo'),
  // The drawer would close at each digit that is typed.
  onchange: () => datePicker.value && datePicker.validity.valid && jump(datePicker.value)});

/** @type {ReturnType<typeof startGrid>} */
let grid;

const today = () => dateText(LOCAL.toWall(Date.now()));

/** @param {Record<string, string>} keys */
function placeOf({view, date} = sectionKeys()) {
  const usual = matchMedia('(width < 48rem)').matches ? 'agenda' : 'week';
  return {
    view: [view, preference('calendarView')].find(each => Object.hasOwn(VIEWS, each)) ?? usual,
    date: /^[12]\d{3}-\d\d-\d\d$/.test(date) && wallOf(date) ? date : today(),
  };
}

/** @param {string} date */
function jump(date) {
  const url = new URL(location.href);
  url.hash = `/calendar?${new URLSearchParams({...sectionKeys(), date})}`;
  history.replaceState(null, '', url);
  show(sectionKeys());
}

/** @param {number} by */
function step(by) {
  const {view, date} = placeOf();
  const next = new Date(wallOf(date));
  if (view === 'month') next.setUTCMonth(next.getUTCMonth() + by, 1);
  goInSection({date: dateText(next.getTime() + by * VIEWS[view].days * DAY)});
}

/** @param {string} view */
function setView(view) {
  preference('calendarView', view);
  goInSection({view});
}

/** At the next full hour, on the day that shows. */
function newEvent() {
  const now = LOCAL.toWall(Date.now());
  const start = LOCAL.toInstant(wallOf(placeOf().date) + Math.ceil((now - midnight(now)) / HOUR) * HOUR);
  return editEvent({start: utcText(start), end: utcText(start + HOUR)});
}

/** @type {import('../sections.js').Shortcut[]} */
export const shortcuts = [
  [newEvent, t('calendar.new'), 'c', 'n'],
  [() => goInSection({date: ''}), t('calendar.today'), 't'],
  [() => step(1), t('calendar.next'), 'j'],
  [() => step(-1), t('calendar.previous'), 'k'],
  ...Object.keys(VIEWS).map(view => /** @type {import('../sections.js').Shortcut} */ (
    [() => setView(view), t(`calendar.view.${view}`), view[0]])),
];

/** @type {(name: string, label: string, act: () => void) => unknown} */
const arrow = (name, label, act) =>
  html`<button class="icon" title=${label} aria-label=${label} @click=${act}>${picture(name)}</button>`;

/** @param {string} [title] */
function drawHead(title = t('section.calendar')) {
  render(html`
    <button class="icon narrow" data-command="drawer" aria-label=${t('calendar.calendars')}>${picture('menu')}</button>
    <h1 aria-live="polite">${title}</h1>
    <div class="line">
      ${arrow('back', t('calendar.previous'), () => step(-1))}
      <button @click=${() => goInSection({date: ''})}>${t('calendar.today')}</button>
      ${arrow('next', t('calendar.next'), () => step(1))}
    </div>
    <div class="calendar-views" role="group" aria-label=${t('calendar.views')}>${Object.keys(VIEWS).map(view => html`
      <button aria-pressed=${view === placeOf().view} @click=${() => setView(view)}>${t(`calendar.view.${view}`)}</button>`)}
    </div>
    ${optional(calendars.length && html`<button class="primary floating" aria-label=${t('calendar.new')}
      @click=${newEvent}>${picture('plus')}</button>`)}`, head);
}

/** @param {import('../sections.js').Frame} frame */
export async function start({side, pane}) {
  const area = h('div.calendar-grid', {hidden: true});
  side.append(h('button.primary.write', {onclick: newEvent}, icon('plus'), t('calendar.new')),
    h('div.calendar-date', datePicker), calendarList);
  pane.append(head, problem, waiting, area);
  drawHead();
  grid = startGrid(area, drawHead, text => problem.textContent = text);
  const draw = () => {
    waiting.remove();
    area.hidden = false;
    drawCalendarList();
    grid.reload();
  };
  calendarEvents.addEventListener('change', draw);
  watchCalendars();
  if (calendars.length) draw();
  await loadCalendars().catch(failure => {
    if (!(failure instanceof Refusal)) throw failure;
    waiting.append(blank('calendar', failure.message));
  });
}

/** @param {Record<string, string>} keys */
export function show(keys) {
  const {view, date} = placeOf(keys);
  if (datePicker.value !== date) datePicker.value = date;
  grid.show(view, date);
}
