// What the server's pages cannot do alone: the theme, errors of forms, and staying up to date.
'use strict';

const root = document.documentElement;
if (localStorage.theme) root.dataset.theme = localStorage.theme;
document.cookie = `zone=${encodeURIComponent(Intl.DateTimeFormat().resolvedOptions().timeZone)}; Path=/; Max-Age=31536000`;

function switchTheme() {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  root.dataset.theme = (root.dataset.theme ?? system) === 'dark' ? 'light' : 'dark';
  localStorage.theme = root.dataset.theme === system ? '' : root.dataset.theme;
}

// On a phone the style sheet shows each cell beside its column's heading.
function labelCells(within) {
  for (const cell of within.querySelectorAll('td')) {
    const heading = cell.closest('table').tHead?.rows[0].cells[cell.cellIndex];
    if (heading && !heading.querySelector('.unseen')) cell.dataset.label = heading.textContent;
  }
}

function showError(form, text) {
  const note = Object.assign(document.createElement('p'), { id: 'error', className: 'note bad', role: 'alert', textContent: text });
  (form.closest('td, .actions, header, [data-live]') || !form.isConnected ? document.getElementById('connection') : form).before(note);
  note.scrollIntoView({ block: 'nearest' });
}

addEventListener('htmx:beforeRequest', () => document.getElementById('error')?.remove());
addEventListener('htmx:responseError', ({ detail: { elt, xhr } }) => {
  const problem = xhr.getResponseHeader('Content-Type')?.includes('json');
  showError(elt, problem ? JSON.parse(xhr.responseText).detail : xhr.responseText);
});
for (const failure of ['htmx:sendError', 'htmx:timeout']) {
  addEventListener(failure, ({ detail }) => showError(detail.elt, 'The cluster did not answer. Check whether it was done before you try again.'));
}
addEventListener('htmx:afterSwap', () => labelCells(document));

addEventListener('DOMContentLoaded', () => {
  document.getElementById('theme')?.addEventListener('click', switchTheme);
  labelCells(document);
});
