// @ts-check
// Finds the structure of plain text: quotations, and tables that are aligned with spaces.

/** @typedef {{text: string, start: number}} Line `start` is its place in the whole text. */
/** @typedef {{kind: 'text' | 'table', lines: Line[]} | {kind: 'quote', blocks: Block[]}} Block */

const QUOTE_DEPTH_MAX = 6;
const COLUMN_GAP = /\S( {3}|\t)/;

/**
 * @param {string} text
 * @param {number} [from] where to begin
 */
export function blocksOf(text, from = 0) {
  let next = from;
  return blocks(text.slice(from).trimEnd().split('\n').map(line => {
    const start = next;
    next += line.length + 1;
    return {text: line, start};
  }), 0);
}

/**
 * @param {Line[]} lines
 * @param {number} depth
 * @returns {Block[]}
 */
function blocks(lines, depth) {
  const hasColumns = lines.map(line => COLUMN_GAP.test(line.text.trim()));
  /** @type {{kind: Block['kind'], lines: Line[]}[]} */
  const runs = [];
  lines.forEach((line, i) => {
    const mark = depth < QUOTE_DEPTH_MAX && line.text.match(/^> ?/)?.[0].length || 0;
    const kind = mark ? 'quote' : hasColumns[i] && (hasColumns[i - 1] || hasColumns[i + 1]) ? 'table' : 'text';
    if (runs.at(-1)?.kind !== kind) runs.push({kind, lines: []});
    runs[runs.length - 1].lines.push({text: line.text.slice(mark), start: line.start + mark});
  });
  return runs.map(({kind, lines: run}) =>
    kind === 'quote' ? {kind, blocks: blocks(run, depth + 1)} : {kind, lines: run});
}
