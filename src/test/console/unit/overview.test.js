import assert from 'node:assert/strict';
import test from 'node:test';
import {percentNearQuota} from '../../../../service/src/main/resources/console/pages/overview/quota.js';

const status = (quotaBytes, dataBytesInUse, other) => ({
  member: {quotaBytes, dataBytesInUse}, cluster: {members: [{state: null}, {state: {dataBytesInUse: other}}]},
});

test('the headline warns when any member uses 80 % of the quota', () => {
  assert.equal(percentNearQuota(status(1000, 799, 799)), 0);
  assert.equal(percentNearQuota(status(1000, 800, 10)), 80);
  assert.equal(percentNearQuota(status(1000, 10, 935)), 93);
  assert.equal(percentNearQuota(status(-1, 800, 800)), 0);
});
