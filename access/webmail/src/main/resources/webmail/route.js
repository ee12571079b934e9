// Where the reader is. It lives in the URL's fragment, so that Back, reloading and bookmarks work.
// Keys: account, folder, thread; view or label (a list across folders); only, order (of any list);
// q, from, date, attachment, within (a search); page (settings); mailto (a link to write to).
// A section other than mail has a path, as in #/calendar?date=2027-03-01, and keeps its keys to itself (sections.js).

export const SEARCH_KEYS = ['q', 'from', 'date', 'attachment'];

export const searching = place => SEARCH_KEYS.some(key => place[key]);

export const SECTIONS = ['calendar', 'contacts'];

/** @returns {Record<string, string>} */
export function route() {
  const text = location.hash.replace(/^#\/?/, '');
  const section = text.split('?')[0];
  return SECTIONS.includes(section) ? {section} : Object.fromEntries(new URLSearchParams(text));
}

/** The slash tells assistive tools that it names no element of the page. */
export function link(place) {
  const {section, ...rest} = place;
  const keys = new URLSearchParams(Object.entries(rest).filter(([, value]) => value));
  return `#/${[section, `${keys}`].filter(Boolean).join('?')}`;
}

/** Changes some keys; an empty value removes one. */
export function go(changes, {replace = false} = {}) {
  const target = link({...route(), ...changes});
  if (replace) location.replace(target);
  else location.assign(target);
}
