// @ts-check
// Frames that load HTML mail before it is opened. The browser may not cache mail, so the frame itself is kept.
import {h} from './dom.js';

const shelf = document.body.appendChild(h('div', {hidden: true})).attachShadow({mode: 'closed'});

// A frame keeps its content only if it moves between two places that are both in the document.
customElements.define('frame-place', class extends HTMLElement {
  connectedCallback() {
    queueMicrotask(() => this.dispatchEvent(new Event('placed')));
  }
});

/**
 * Does nothing in a browser that would load the frame again when it is moved.
 * @param {HTMLIFrameElement} frame
 */
export function shelve(frame) {
  if (!shelf.moveBefore) return;
  frame.addEventListener('load', () => frame.dataset.arrived = 'true', {once: true});
  shelf.append(frame);
}

/**
 * @param {string} address
 * @returns {HTMLIFrameElement | undefined}
 */
export const spareFrame = address => [...shelf.children].find(frame => frame.getAttribute('src') === address);

/**
 * An element that the frame replaces once it is in the document.
 * @param {HTMLIFrameElement} frame
 * @param {() => void} arrived is called then, if the frame has loaded already
 */
export function placeFor(frame, arrived) {
  const place = h('frame-place', {
    onplaced() {
      if (!place.isConnected) return;
      if (!frame.isConnected) return place.replaceWith(frame);
      place.parentNode.moveBefore(frame, place);
      place.remove();
      if (frame.dataset.arrived) arrived();
    },
  });
  return place;
}

/** @param {HTMLIFrameElement} [frame] stays if it has been placed */
export function discard(frame) {
  if (frame?.parentNode === shelf) frame?.remove();
}
