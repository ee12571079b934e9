// @ts-check
// What the reader is asked before an event changes.
import {buttons, confirmed, dialog, form} from '../dialogs.js';
import {h} from '../dom.js';
import {t} from '../words.js';
import {account} from './calendars.js';
import {isGuest} from './events.js';
import {attendeesOf} from './item.js';

/** @typedef {import('./series.js').Scope} Scope */

/**
 * Which dates of a series are meant. A single event is asked about only if it is deleted, or dragged with guests.
 * @param {import('./events.js').Occurrence} chosen
 * @param {'save' | 'move' | 'delete' | 'answer'} act
 * @param {Scope[]} [scopes]
 * @returns {Promise<Scope | undefined>}
 */
export async function askScope(chosen, act, scopes = isGuest(chosen) ? ['this', 'all'] : ['this', 'following', 'all']) {
  const told = account.schedules && (isGuest(chosen) ? act === 'delete' && t('calendar.organizerTold')
    : attendeesOf(chosen.event).length > 1 && t('calendar.guestsTold'));
  if (!chosen.id && act !== 'delete' && !(act === 'move' && told)) return 'all';
  if (chosen.id && scopes.length === 1) return scopes[0];
  const label = {save: t('save'), move: t('calendar.move'), delete: t('delete'), answer: t('calendar.answer')}[act];
  return dialog(t(`calendar.ask.${act}`), close => form((/** @type {{scope?: Scope}} */ {scope}) => close(scope ?? 'all'),
    chosen.id && h('fieldset.calendar-scopes', {'aria-label': t('calendar.scope')}, scopes.map((scope, i) => h('label.check',
      h('input', {type: 'radio', name: 'scope', value: scope, checked: !i}), t(`calendar.scope.${scope}`)))),
    told && h('p.muted', told),
    buttons(close, label, act === 'delete' ? 'danger' : 'primary')));
}

export const mayLoseExceptions = () => confirmed(t('calendar.ask.save'), t('calendar.exceptionsLost'), t('save'));
