// @ts-check
// The contacts section's entry (sections.js).
import '../rest.js';
import {blank, commandButton, h} from '../dom.js';
import {t} from '../words.js';

/** @param {import('../sections.js').Frame} frame */
export function start({pane}) {
  pane.append(
    h('div.contacts-head',
      commandButton('drawer', 'menu', t('folders'), {class: 'narrow'}), h('h1', t('section.contacts'))),
    blank('contacts', t('contacts.none')));
}
