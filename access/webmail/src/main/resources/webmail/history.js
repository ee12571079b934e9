// @ts-check
// Finds the earlier messages that a reply carries along, and folds them in HTML mail.

// Outlook does not mark what it quotes, but puts these fields above it. PreviewText.java has the same names.
const FROM = 'From|Von|De|Da|Van|Od|Från|Fra|От|差出人|发件人';
const SENT = 'Sent|Date|Gesendet|Datum|Envoyé|Enviad[oa](?: el| em)?|Fecha|Inviato|Data|Verzonden|Wysłano|Odesláno'
  + '|Skickat|Sendt|Отправлено|送信日時|发送时间';
const TO = 'To|Cc|Subject|An|Betreff|À|Objet|Para|A|Aan|Do|Komu|Till?|Кому|宛先|收件人';
const FIELDS = String.raw`(?:${FROM})\s?[:：].*\n(?:.+\n)?(?:${SENT})\s?[:：].*\n(?:${TO})\s?[:：]`;
const TEXT_HEADER = new RegExp(String.raw`^(?:[-_]{5}.*\n\n?)?${FIELDS}`, 'm');
const LABELS = new RegExp(`^${FIELDS}`);

const QUOTE = 'blockquote[type=cite], blockquote.gmail_quote, .yahoo_quoted';
const HEADERS_MAX = 200;
const INTRODUCTION_CHARS_MAX = 300;

/** A shorter quotation with text below it is what that text answers. */
const ANSWERED_CHARS_MAX = 500;

/**
 * Where Outlook's history begins in plain text. 0 if there is none, or nothing else.
 * @param {string} text
 */
export function historyStart(text) {
  const at = text.search(TEXT_HEADER);
  return at > 0 && text.slice(0, at).trim() ? at : 0;
}

/** @param {?Node} node */
const textOf = node => node?.textContent?.trim() ?? '';

/** @param {any} node */
const isBlank = node => !textOf(node) && node.nodeName !== 'IMG' && !node.querySelector?.('img');

/**
 * The nearest node before or after this one that shows something.
 * @param {Node} node
 * @param {'previousSibling' | 'nextSibling'} side
 * @returns {?Node}
 */
function neighbour(node, side) {
  for (let each = node[side]; each; each = each[side]) {
    if (!isBlank(each)) return each;
  }
  return node.parentNode && node.parentNode.nodeName !== 'BODY' ? neighbour(node.parentNode, side) : null;
}

/** @param {Element} element */
function isOutlookHeader(element) {
  if (element.closest(QUOTE)) return false;
  if (element.id.endsWith('divRplyFwdMsg')) return true;
  const labels = [...element.querySelectorAll('b, strong, span[style*=bold]')].slice(0, 4).map(textOf);
  return LABELS.test(labels.join('\n')) && textOf(element).startsWith(labels[0]);
}

/**
 * What stands above a quotation and its "On 3 May, Ann wrote:". Apple makes that line a quotation of its own.
 * @param {Element} quote
 */
function above(quote) {
  const line = /** @type {?HTMLElement} */ (neighbour(quote, 'previousSibling'));
  const text = line?.innerText?.trim() ?? textOf(line).replace(/\s+/g, ' ');
  const introduces = line && text.length < INTRODUCTION_CHARS_MAX && /^.*[:：]$/.test(text)
    && (/\d{4}|\d:\d\d/.test(text) || line.parentElement?.matches('.gmail_quote'));
  return introduces ? neighbour(line, 'previousSibling') : line;
}

/**
 * Null also if the sender wrote nothing above it, or answers between the quotations.
 * @param {Document} inner
 */
function historyRange(inner) {
  const range = inner.createRange();
  range.selectNodeContents(inner.body);
  const header = [...inner.querySelectorAll('[id$=divRplyFwdMsg], div[style*=border]')].slice(0, HEADERS_MAX)
    .find(isOutlookHeader);
  const quotes = [...inner.querySelectorAll(QUOTE)].filter(each => !each.parentElement?.closest(QUOTE));
  const last = quotes.at(-1);
  const own = header ? neighbour(header, 'previousSibling') : last && above(last);
  if (!own) return null;
  range.setStartAfter(own);
  if (header || !last || !neighbour(last, 'nextSibling')) return range;
  // What follows, such as a signature, stays in view.
  range.setEndAfter(last);
  return range.intersectsNode(quotes[0]) && textOf(last).length > ANSWERED_CHARS_MAX ? range : null;
}

/**
 * Folds the history under the label in the frame's `data-history`, if it has one.
 * @param {HTMLIFrameElement} frame
 * @returns {?HTMLDetailsElement} the fold, also if it was made before
 */
export function foldHistory({contentDocument: inner, dataset}) {
  if (!inner?.body || !dataset.history) return null;
  const range = !inner.querySelector('[data-history]') && historyRange(inner);
  if (range) {
    const [fold, summary] = ['details', 'summary'].map(name => inner.createElement(name));
    fold.dataset.history = '';
    summary.textContent = dataset.history;
    fold.append(summary, range.extractContents());
    range.insertNode(fold);
  }
  return inner.querySelector('[data-history]');
}
