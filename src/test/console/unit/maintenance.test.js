import assert from 'node:assert/strict';
import test from 'node:test';
import {leaderLast, oneByOne} from '../../../../service/src/main/resources/console/pages/maintenance/one-by-one.js';
import {alarmsOf} from '../../../../service/src/main/resources/console/pages/maintenance/status.js';

test('alarms are found among the errors of the status', () => {
  const errors = ['etcdserver: no leader', 'memberID:10276657743932975437 alarm:NOSPACE'];
  assert.deepEqual(alarmsOf(errors), [{alarm: 'NOSPACE', member: '8e9e05c52164694d', ofCluster: false}]);
});

test('a tenant tells the alarms of the cluster from its own', () => {
  assert.deepEqual(alarmsOf(['alarm:NOSPACE', 'memberID:10 alarm:CORRUPT (of the whole cluster)']),
    [{alarm: 'NOSPACE', member: '0', ofCluster: false}, {alarm: 'CORRUPT', member: 'a', ofCluster: true}]);
});

const members = [
  {id: 'a', state: {role: 'leader'}}, {id: 'b', state: {role: 'follower'}}, {id: 'c', state: {role: 'follower'}},
];

test('members work one after the other, the leader last', async () => {
  let working = 0;
  const steps = [];
  await oneByOne(members, async () => {
    assert.equal(++working, 1);
    await null;
    working--;
  }, (id, step) => steps.push(`${id} ${step}`));
  assert.deepEqual(leaderLast(members).map(({id}) => id), ['b', 'c', 'a']);
  assert.deepEqual(steps,
    ['b running', 'b done', 'c running', 'c done', 'a running', 'a done']);
});

test('a failure stops the others', async () => {
  const steps = [];
  const broken = async ({id}) => {
    if (id === 'c') throw new Error('no response');
  };
  await assert.rejects(oneByOne(members, broken, (id, step) => steps.push(`${id} ${step}`)));
  assert.deepEqual(steps, ['b running', 'b done', 'c running', 'c failed']);
});
