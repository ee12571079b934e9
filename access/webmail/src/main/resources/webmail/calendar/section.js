// @ts-check
// The calendar section's entry (sections.js).
import '../rest.js';
import {blank, commandButton, h} from '../dom.js';
import {t} from '../words.js';

/** @param {import('../sections.js').Frame} frame */
export function start({pane}) {
  pane.append(
    h('div.calendar-head',
      commandButton('drawer', 'menu', t('folders'), {class: 'narrow'}), h('h1', t('section.calendar'))),
    blank('calendar', t('calendar.none')));
}
