/** From here on, the member warns in its log too. */
export const WARNING_PERCENT = 80;

/**
 * How much of the quota the fullest member uses, in percent; 0 while that is no reason to warn. Pure.
 *
 * @param {{member: {dataBytesInUse: number, quotaBytes: number},
 *   cluster: {members: {state?: {dataBytesInUse: number}}[]}}} status
 * @returns {number}
 */
export function percentNearQuota(status) {
  const {dataBytesInUse, quotaBytes} = status.member;
  if (quotaBytes <= 0) return 0;
  const largest = Math.max(dataBytesInUse, ...status.cluster.members.map(({state}) => state?.dataBytesInUse ?? 0));
  const percent = Math.floor(100 * largest / quotaBytes);
  return percent >= WARNING_PERCENT ? percent : 0;
}
