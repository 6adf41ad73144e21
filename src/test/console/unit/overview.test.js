import assert from 'node:assert/strict';
import test from 'node:test';
import {downSince, folded} from '../../../../service/src/main/resources/console/pages/overview/events.js';
import {spanOf, stretchesOf, ticksOf, topOf} from '../../../../service/src/main/resources/console/parts/scale.js';

test('a scale ends at a round number, and a trickle stays at the bottom', () => {
  assert.deepEqual([0, 0.2, 10, 11, 450, 801].map(value => topOf(value, 10, false)), [10, 10, 10, 20, 600, 1000]);
  assert.equal(topOf(3 * 2 ** 20, 2 ** 20, true), 4 * 2 ** 20);
});

test('the time axis has full minutes, and covers an hour as soon as there is as much', () => {
  const minutes = count => count * 60_000;
  assert.deepEqual([0, 3, 31, 60].map(known => spanOf(minutes(known), minutes(60))), [2, 5, 60, 60].map(minutes));
  assert.equal(spanOf(minutes(60), minutes(5)), minutes(5));
  assert.deepEqual(ticksOf(minutes(127.5), minutes(60)), [80, 100, 120].map(minutes));
});

test('a line is broken where figures are missing', () => {
  const points = [0, 5, 60, 65].map(at => ({at, value: 1}));
  assert.deepEqual(stretchesOf(points, 15), [points.slice(0, 2), points.slice(2)]);
});

test('routine events do not hide the others', () => {
  const events = ['compaction', 'backup', 'compaction', 'leader', 'leader', 'compaction'].map(kind => ({kind}));
  assert.deepEqual(folded(events).map(({event, earlier}) => `${event.kind} ${earlier}`),
    ['compaction 1', 'backup 0', 'leader 0', 'leader 0', 'compaction 0']);
});

test('a member is down since a time only if somebody saw it fail, and not come back', () => {
  const event = (kind, since) => ({kind, facts: {'member-id': 'a', since}});
  assert.equal(downSince([event('member-missing', '03:30'), event('member-down', '03:07')], 'a'), '03:07');
  assert.equal(downSince([event('member-back'), event('member-down', '03:07')], 'a'), undefined);
  assert.equal(downSince([event('member-down', '03:07')], 'b'), undefined);
});
