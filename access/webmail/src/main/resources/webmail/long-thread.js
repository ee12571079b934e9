// @ts-check
// A long conversation opens at what is new, with the read messages gathered behind a button.
import {h} from './dom.js';
import {t} from './words.js';

const GATHERED_MIN = 3;

/** A message that begins lower than this share of the pane is scrolled up. */
const TOP_SHARE_MAX = 0.4;
const CONTEXT_PIXELS = 72;

/**
 * @param {HTMLElement[]} articles
 * @param {(article: HTMLElement, index: number) => boolean} belongs
 */
function runsOf(articles, belongs) {
  /** @type {HTMLElement[][]} */
  const runs = [[]];
  articles.forEach((article, i) => belongs(article, i) ? runs[runs.length - 1].push(article) : runs.push([]));
  return runs.filter(run => run.length);
}

/** @param {HTMLElement} messages */
const articlesIn = messages => [...messages.querySelectorAll('article')];

/**
 * The first message, drafts, flagged ones and the one above each unfolded message stay in view.
 * @param {HTMLElement} messages
 * @param {import('./threads.js').Email[]} emails
 */
export function gather(messages, emails) {
  const articles = articlesIn(messages);
  runsOf(articles, (article, i) => i > 0 && !emails[i].keywords.$flagged
    && !article.matches('.unfolded, .unsent, .waiting') && !articles[i + 1]?.matches('.unfolded'))
    .filter(run => run.length >= GATHERED_MIN).flat().forEach(article => article.hidden = true);
}

/**
 * Keeps one button above each run of gathered messages, as they come and go.
 * @param {HTMLElement} messages
 */
export function drawGathered(messages) {
  const stale = new Set(messages.querySelectorAll('.gathered'));
  for (const run of runsOf(articlesIn(messages), article => Boolean(article.hidden))) {
    const above = run[0].previousElementSibling;
    const button = above && stale.delete(above) ? above : messages.insertBefore(h('button.gathered'), run[0]);
    button.textContent = t('readMessages', {count: run.length});
    button.onclick = () => {
      run.forEach(article => article.hidden = false);
      run[0].querySelector('button')?.focus();
      button.remove();
    };
  }
  stale.forEach(button => button.remove());
}

/**
 * There is no room to scroll until the messages have loaded, so this follows them until the reader takes over.
 * @param {HTMLElement} scroller
 * @param {HTMLElement} article
 */
export function openAt(scroller, article) {
  let scrolled = 0;
  const observer = new ResizeObserver(() => {
    if (!article.isConnected || scroller.scrollTop !== scrolled) return observer.disconnect();
    if (article.offsetTop <= TOP_SHARE_MAX * scroller.clientHeight) return;
    scroller.scrollTop = article.offsetTop - CONTEXT_PIXELS;
    scrolled = scroller.scrollTop;
  });
  observer.observe(scroller.children[0]);
  scroller.addEventListener('click', () => observer.disconnect());
}
