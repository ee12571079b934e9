// @ts-check
// The dialog in which an event is made or changed. It hands on only what the reader has changed.
import {buttons, dialog, form} from '../dialogs.js';
import {checkbox, field, h, select} from '../dom.js';
import {t} from '../words.js';
import {account, calendars, hide, isHidden, titleOf} from './calendars.js';
import {fetchItem, isGuest, isPrivate, loadZone, moveEvent, newHref, saveEdit, store, summaryOf, thenReload} from './events.js';
import {reminderField, textField, timeFields} from './fields.js';
import {guestFields} from './guests.js';
import {Item, leadsOf, says, startOf, value} from './item.js';
import {editableNotes} from './notes.js';
import {askScope, mayLoseExceptions} from './questions.js';
import {mayBookRooms} from './rooms.js';
import {ruleField} from './rule-field.js';
import {newItem, ruleOf, untilWall} from './series.js';
import {LOCAL, dateText, instantOf, isDate, ownZone} from './times.js';

/** @typedef {import('./events.js').Occurrence} Occurrence */
/** @typedef {import('./series.js').Edit} Edit */
/** @typedef {import('./times.js').Period} Period */

const USUAL_LEAD = 15;

/** @type {<T>(these: T[], those: T[]) => T[]} */
const without = (these, those) => these.filter(each => !those.includes(each));

/** @param {Item} item */
function shownRule(item) {
  const rule = item.main && ruleOf(item.main);
  if (!rule?.until || !item.main) return rule;
  const [start, clock] = [startOf(item.main), item.clock(startOf(item.main))];
  // A series that ends before that day's hour has its last date the day before.
  const hour = isDate(start[3]) ? 0 : Date.parse(`1970-01-01${start[3].slice(10, 19)}Z`);
  return {...rule, until: dateText(untilWall(clock, rule.until) - hour)};
}

/**
 * A series in UTC is shown in the reader's zone, unless its rule would name other days there.
 * @type {(item: Item, chosen: Occurrence) => string | undefined}
 */
function shownZone(item, {id, start}) {
  const {tzid, utc} = item.clock(startOf(item.main ?? item.events[0]));
  return id && utc && !start.startsWith(dateText(LOCAL.toWall(instantOf(start)))) ? 'UTC' : tzid;
}

/**
 * @param {Period} period
 * @param {Occurrence | undefined} chosen
 * @param {Item} item
 */
function editorFields(period, chosen, item) {
  /** @type {import('./item.js').Component} */
  const event = chosen?.event ?? ['vevent', [], []];
  const isInvited = Boolean(chosen && isGuest(chosen));
  // To another owner's calendar, an event would have to change its organizer.
  const targets = calendars.filter(each => each.isWritable && (!chosen || each.owner === chosen.calendar.owner));
  const usual = chosen?.calendar ?? targets.find(each => !isHidden(each)) ?? targets[0];
  const choice = select({}, targets.map(each => [each.href, titleOf(each) + (each.isShared ? ` (${each.owner})` : '')]), usual.href);
  const target = () => targets.find(each => each.href === choice.value) ?? usual;
  const times = timeFields(period, item, chosen && shownZone(item, chosen), () => rule.update());
  const rule = ruleField(shownRule(item), times.day);
  const reminders = reminderField(chosen ? leadsOf(event) : isDate(period.start) ? [] : [USUAL_LEAD]);
  const place = textField(t('calendar.location'), 'location', value(event, 'location'));
  const guests = guestFields(event, target, chosen, place.querySelector('input') ?? h('input'), {
    read: times.read,
    set(found) {
      times.set(found);
      rule.update();
    },
  });
  const organizers = isInvited ? [] : [
    textField(t('calendar.title'), 'summary', value(event, 'summary'), {autofocus: true}),
    times.element,
    (!chosen || item.main) && rule.element,
    place,
    account.schedules && guests.element,
    field(t('calendar.notes'), h('textarea', {name: 'description', rows: 3}, editableNotes(value(event, 'description')))),
  ];
  const isFree = chosen ? says(event, 'transp', 'TRANSPARENT') : isDate(period.start);
  const element = h('div.form', organizers,
    h('div.pair', field(t('section.calendar'), choice), field(t('calendar.showAs'),
      select({name: 'transp'}, [['OPAQUE', t('calendar.busy')], ['TRANSPARENT', t('calendar.free')]], isFree ? 'TRANSPARENT' : 'OPAQUE'))),
    h('div.pair', reminders.element,
      !isInvited && !chosen?.calendar.isShared && checkbox(t('calendar.private'), {name: 'class', value: 'PRIVATE', checked: isPrivate(event)})));

  function state() {
    /** @type {HTMLInputElement[]} */
    const inputs = [...element.querySelectorAll('[name=summary], [name=location], [name=description], [name=transp], [name=class]')];
    const values = Object.fromEntries(inputs.map(each => [each.name, each.type === 'checkbox' && !each.checked ? '' : each.value]));
    return {values, times: times.read(), leads: reminders.read()};
  }

  const before = state();

  /** @returns {Edit} */
  function read() {
    const now = state();
    const values = Object.entries(now.values).filter(([name, text]) => chosen ? text !== before.values[name] : text);
    const old = chosen ? before.leads : [];
    const leads = {add: without(now.leads, old), remove: without(old, now.leads)};
    return Object.fromEntries(Object.entries({
      values: values.length ? Object.fromEntries(values) : undefined,
      times: !chosen ? {zone: ownZone(), ...now.times}
        : JSON.stringify(now.times) === JSON.stringify(before.times) ? undefined : now.times,
      rule: rule.read(),
      leads: leads.add.length || leads.remove.length ? leads : undefined,
      attendees: guests.read(),
    }).filter(([, part]) => part !== undefined));
  }

  return {element, read, target, isInvited};
}

/** @type {(chosen: Occurrence, edit: Edit, target: import('./calendars.js').Calendar) => Promise<boolean>} */
async function saveChanges(chosen, edit, target) {
  const moves = target.href !== chosen.calendar.href;
  if (Object.keys(edit).length) {
    // A calendar, and privacy, belong to a whole series.
    const whole = moves || edit.values?.class !== undefined || edit.rule === null;
    const scope = await askScope(chosen, 'save', whole ? ['all'] : edit.rule ? ['following', 'all'] : undefined);
    if (!scope || !await saveEdit(chosen, scope, edit, mayLoseExceptions, mayBookRooms)) return false;
  }
  if (moves) await moveEvent(chosen, target);
  return true;
}

/** @param {Occurrence | Period} given a period for a new event */
export async function editEvent(given) {
  const chosen = 'href' in given ? given : undefined;
  const item = chosen ? (await fetchItem(chosen.href)).item : new Item();
  if (!calendars.length || document.querySelector('.calendar-editor')) return;
  const {element, read, target, isInvited} = editorFields(given, chosen, item);

  async function save() {
    if (chosen) return saveChanges(chosen, read(), target());
    const edit = /** @type {Edit & {times: Period}} */ (read());
    await loadZone(edit.times.zone ?? ownZone());
    const made = newItem(edit);
    if (!await mayBookRooms(made, edit.times.start)) return false;
    await thenReload(store(newHref(target()), made));
    if (isHidden(target())) hide(target(), false);
    return true;
  }

  const title = !chosen ? t('calendar.new') : isInvited ? summaryOf(chosen) : t('calendar.editEvent');
  await dialog(title, close => form(async () => await save() && close(), element, buttons(close, t('save'))),
    'broad.editor.calendar-editor');
}
