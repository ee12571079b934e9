// @ts-check
// Turns an edit into a patch (RFC 8620, 5.3), so that what the editor does not show stays as it is.

/** @param {unknown} value */
const isObject = value => value?.constructor === Object;

/**
 * @param {Record<string, any>} before
 * @param {Record<string, any>} after
 * @returns {Record<string, unknown>}
 */
export function patchOf(before, after, prefix = '') {
  return Object.assign({}, ...[...new Set([...Object.keys(before), ...Object.keys(after)])].map(key => {
    const path = prefix + key.replaceAll('~', '~0').replaceAll('/', '~1');
    if (isObject(before[key]) && isObject(after[key])) return patchOf(before[key], after[key], `${path}/`);
    return JSON.stringify(before[key]) === JSON.stringify(after[key]) ? {} : {[path]: after[key] ?? null};
  }));
}
