import assert from 'node:assert/strict';
import {test} from 'node:test';
import {link, route} from '../../main/resources/webmail/route.js';

test('a place survives the address bar, without its empty keys', () => {
  globalThis.location = {hash: link({q: 'from:a&b #1 + ü', folder: 'M1', thread: ''})};
  assert.deepEqual(route(), {q: 'from:a&b #1 + ü', folder: 'M1'});
});

test('a bookmark of an earlier release, without the slash, still works', () => {
  globalThis.location = {hash: '#folder=F1'};
  assert.deepEqual(route(), {folder: 'F1'});
});

test('a section keeps its keys from the mail', () => {
  globalThis.location = {hash: link({section: 'calendar', view: 'week', date: ''})};
  assert.equal(location.hash, '#/calendar?view=week');
  assert.deepEqual(route(), {section: 'calendar'});
});
