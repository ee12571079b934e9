// @ts-check
// While a word is composed, as in Japanese, Enter, Escape and the arrows belong to the input method.

/** Safari ends the composition before it reports the key, which then has only this code. */
const TAKEN_BY_INPUT_METHOD = 229;

addEventListener('keydown', event => {
  if (event.isComposing || event.keyCode === TAKEN_BY_INPUT_METHOD) event.stopImmediatePropagation();
}, true);
