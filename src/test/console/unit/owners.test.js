import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'node:test';
import {orphansAmong, wavesOf} from '../../../../service/src/main/resources/console/pages/keys/owners.js';

/** The command's tests have the same cases. */
const CASES = join(import.meta.dirname, '../../../../undo/src/test/resources/owner-cases.json');

function item(key, owners = [], early = false, top = false) {
  const order = {earlierOwners: early ? [] : owners, laterOwners: early ? owners : [], turn: top ? 'top' : 'any'};
  return {type: 'put', key, kubernetes: key === 'plain' ? undefined : {uid: key === 'encrypted' ? '' : key, lost: true, owners, ...order}};
}
const keys = items => Array.from(items, ({key}) => key);

for (const {name, owners, early, top, waves, orphans} of JSON.parse(readFileSync(CASES, 'utf8'))) {
  test(name, () => {
    const items = Object.entries(owners).map(([key, uids]) => item(key, uids, early.includes(key), top.includes(key)));
    const leftOut = [{...item('left-out'), absent: true}, {...item('living'), absent: false}];
    assert.deepEqual(wavesOf(items).map(keys), waves);
    assert.deepEqual(keys(orphansAmong(items, leftOut)), orphans);
  });
}

test('deletions and namespaces come last', () => {
  const items = [{type: 'delete', key: 'new'}, item('/r/namespaces/shop'), item('encrypted')];
  assert.deepEqual(wavesOf(items).map(keys), [['encrypted'], ['new', '/r/namespaces/shop']]);
});
