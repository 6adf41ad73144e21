import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'node:test';
import {managerOf} from '../../../../service/src/main/resources/console/pages/key/manager.js';

/** The command's tests have the same cases. */
const {written, cases} = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../../undo/src/test/resources/manager-cases.json'), 'utf8'));

test('a manager is named only where the object tells', () => {
  for (const {name, before, after, manager} of cases) {
    const version = {json: JSON.stringify(after), time: written, version: before.metadata ? 2 : 1};
    assert.equal(managerOf({json: JSON.stringify(before)}, version), manager, name);
  }
});

test('there is no manager without the version before, or for other values', () => {
  assert.equal(managerOf({}, {json: JSON.stringify(cases[0].after), version: 2}), '');
  for (const json of [null, 'text', 'null', '{"metadata":{"managedFields":[null,1]}}']) {
    assert.equal(managerOf({}, {json, version: 1}), '');
  }
});
