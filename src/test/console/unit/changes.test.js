import assert from 'node:assert/strict';
import test from 'node:test';
import {ChangeLog} from '../../../../service/src/main/resources/console/pages/changes/change-log.js';

const put = (key, value = 'x') => ({type: 'put', key, value});
const deletion = key => ({type: 'delete', key, prev: {key, value: 'old'}});
const deletions = ({type}) => type === 'delete';

/** A log that has got one revision for each event, from 5 on. */
function logOf(events, log = new ChangeLog({first: 5})) {
  events.forEach((event, at) => {
    log.add({revision: 5 + at, events: [event]}, 0);
    log.reach(6 + at);
  });
  return log;
}

const rowsOf = log => log.view().rows.map(row => `${row.last.event.key} ${row.count} ${row.deletions}`);
const manyKeys = count => Array.from({length: count}, (_, at) => put(`k${at}`));

test('each key has one row, which counts its changes and deletions', () => {
  assert.deepEqual(rowsOf(logOf([deletion('a'), put('b'), put('b'), put('a')])), ['a 2 1', 'b 2 0']);
});

test('the changes of a single key have a row each', () => {
  assert.deepEqual(rowsOf(logOf([put('a'), deletion('a')], new ChangeLog({first: 5, byKey: false}))), ['a 1 1', 'a 1 0']);
});

test('a revision that comes again after a lost connection counts once', () => {
  const log = new ChangeLog({first: 5});
  log.add({revision: 5, events: [put('a')]}, 0);
  log.add({revision: 5, events: [put('a'), put('b')]}, 0);
  assert.deepEqual([log.view().total, ...rowsOf(log)], [2, 'b 1 0', 'a 1 0']);
});

test('a list that has lost rows says up to which revision', () => {
  assert.equal(logOf(manyKeys(10_000)).view().droppedUpTo, 0);
  const {rows, droppedUpTo, total} = logOf(manyKeys(10_002)).view();
  assert.deepEqual([rows.length, droppedUpTo, total], [10_000, 6, 10_002]);
});

test('large values are dropped, but not their rows', () => {
  const {rows, changes} = logOf(['a', 'b', 'c'].map(key => put(key, 'x'.repeat(12 << 20)))).view();
  assert.equal(changes.length, 2);
  assert.deepEqual(rows.map(({last}) => [last.bare, 'value' in last.event]), [[false, true], [false, true], [true, false]]);
});

test('a filter begins with what the page has if that is everything, and otherwise from the first revision', () => {
  const whole = logOf([deletion('a'), put('b')]).narrowed(deletions);
  assert.deepEqual([whole.next, ...rowsOf(whole)], [7, 'a 1 1']);

  const events = [deletion('a'), ...manyKeys(11_000)];
  const anew = logOf(events).narrowed(deletions);
  assert.equal(anew.next, 5);
  assert.deepEqual(rowsOf(logOf(events, anew)), ['a 1 1']);
});
