import assert from 'node:assert/strict';
import {test} from 'node:test';
import {patchOf} from '../../main/resources/webmail/contacts/patch.js';

test('a patch names only what has changed, and escapes its keys', () => {
  const before = {kept: {a: [1]}, members: {'http://a/~b': true}, name: {full: 'A', components: [1, 2]}};
  const after = {kept: {a: [1]}, members: {}, name: {full: undefined, components: [1]}, notes: {n: {note: 'x'}}};
  assert.deepEqual(patchOf(before, after), {
    'members/http:~1~1a~1~0b': null, 'name/full': null, 'name/components': [1], notes: {n: {note: 'x'}},
  });
});
