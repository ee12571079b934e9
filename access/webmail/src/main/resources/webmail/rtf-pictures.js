// @ts-check
// Word's HTML on the clipboard names its pictures by local files, which a page cannot read. The RTF beside it has them.

/** Groups that repeat a picture for older readers, or are not part of the copied text. */
const SKIPPED = /^(nonshppict|shprslt|listpicture|header[lrf]?|footer[lrf]?)$/;

/** @param {string} hex */
const base64 = hex => btoa(hex.replace(/[^\da-f]/gi, '').replace(/../g, pair => String.fromCharCode(parseInt(pair, 16))));

/**
 * The pictures in order, as data: addresses; empty for one that is neither PNG nor JPEG.
 * @param {string} rtf
 */
export function rtfPictures(rtf) {
  /** @type {{type: string, hex: string}[]} */
  const pictures = [];
  /** @type {{skipped?: boolean, picture?: typeof pictures[0]}[]} */
  const groups = [];
  for (const [token, word, text] of rtf.matchAll(/\\([a-z]+)-?\d* ?|\\[^]|[{}]|([^\\{}]+)/gi)) {
    const group = groups.at(-1) ?? {};
    if (token === '{') groups.push({skipped: group.skipped});
    else if (token === '}') groups.pop();
    else if (word && SKIPPED.test(word)) group.skipped = true;
    else if (word === 'pict' && !group.skipped) pictures.push(group.picture = {type: '', hex: ''});
    else if (group.picture && text) group.picture.hex += text;
    else if (group.picture && (word === 'pngblip' || word === 'jpegblip')) group.picture.type = word.slice(0, -4);
  }
  return pictures.map(({type, hex}) => type && `data:image/${type};base64,${base64(hex)}`);
}
