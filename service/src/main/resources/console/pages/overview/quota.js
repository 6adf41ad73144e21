/** From here on, the member warns in its log too. */
const WARNING_PERCENT = 80;

/**
 * How much of the quota the fullest member uses, in percent; 0 while that is no reason to warn. Pure.
 *
 * @param {{member: {dataBytes: number, quotaBytes: number}, cluster: {members: {state?: {dataBytes: number}}[]}}} status
 * @returns {number}
 */
export function percentNearQuota(status) {
  const {dataBytes, quotaBytes} = status.member;
  if (quotaBytes <= 0) return 0;
  const largest = Math.max(dataBytes, ...status.cluster.members.map(({state}) => state?.dataBytes ?? 0));
  const percent = Math.floor(100 * largest / quotaBytes);
  return percent >= WARNING_PERCENT ? percent : 0;
}
