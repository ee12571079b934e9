// @ts-check
// A calendar or address book from and to a file (CollectionRoutes.java).
import './rest.js';
import {buttons, dialog, form} from './dialogs.js';
import {field, h, select} from './dom.js';
import {Refusal, request} from './jmap.js';
import {number, t} from './words.js';

/** @typedef {{added: number, updated: number, known: number, skipped: {line: number, why: string}[], unlisted: number}} Report */

/** What a front end takes. */
const MEGABYTES_MAX = 16;
const ENDINGS = {calendar: '.ics,.ical,text/calendar', contacts: '.vcf,.vcard,.csv,.tsv,.txt,text/vcard,text/csv'};

/** @param {string} href */
export const download = href => h('a', {href, download: true}).click();

/** @type {(report: Report, close: () => void) => unknown} */
const outcome = ({added, updated, known, skipped, unlisted}, close) => form(() => close(),
  h('div', h('p', t('import.added', {count: added})),
    updated > 0 && h('p', t('import.updated', {count: updated})),
    h('p', t('import.known', {count: known}))),
  skipped.length > 0 && h('div.items', h('h3', t('import.skipped')), h('ul',
    skipped.map(({line, why}) => h('li', h('div',
      line > 0 && h('small', t('import.line', {line: number(line)})), h('span', {lang: 'en'}, why)))),
    unlisted > 0 && h('li', t('import.unlisted', {count: unlisted})))),
  h('div.buttons', h('button.primary', {autofocus: !skipped.length}, t('import.done'))));

/**
 * Asks for a file, and says what became of it.
 * @param {'calendar' | 'contacts'} section
 * @param {string} name of the collection
 * @param {string} query names it to the server
 * @param {() => unknown} changed
 */
export async function importFile(section, name, query, changed) {
  const title = t('import.title', {name});
  const dates = h('div', {hidden: true});
  const status = h('p.muted', {role: 'status'});
  const input = h('input', {type: 'file', name: 'file', required: true, accept: ENDINGS[section], autofocus: true,
    onchange: () => Object.assign(dates, {hidden: true}).replaceChildren()});

  function askForDates() {
    const orders = [['', ''], ...['dmy', 'mdy'].map(order => [order, t(`import.${order}`)])];
    const choice = select({name: 'order', required: true}, orders);
    Object.assign(dates, {hidden: false}).replaceChildren(field(t('import.dates'), choice, t('import.datesHint')));
    choice.focus();
  }

  await dialog(title, close => form(
    async (/** @type {{file: File, order?: string}} */ {file, order = ''}) => {
      if (file.size > MEGABYTES_MAX << 20) throw new Refusal({detail: t('import.tooLarge', {max: MEGABYTES_MAX})});
      status.textContent = t('import.running');
      const answer = await request(`/jmap/${section}-file?${query}&dates=${order}`, {body: file})
        .catch(failure => {
          throw failure.problem?.status === 415 ? new Refusal({detail: t(`${section}.wrongFile`)}) : failure;
        })
        .finally(() => status.textContent = '');
      if (answer.needsDates) return askForDates();
      close();
      changed();
      // Also if the first dialog was closed meanwhile.
      await dialog(title, done => outcome(answer, done));
    },
    h('p.muted', t(`${section}.importLead`)),
    field(t('import.file'), input, t('import.limit', {max: MEGABYTES_MAX})),
    dates,
    status,
    buttons(close, t('import'))));
}
