const ALARM = /^(?:memberID:(\d+) )?alarm:(\w+)( \(of the whole cluster\))?$/;

/**
 * The alarms among the errors of a status, as etcd writes them. Pure.
 *
 * @param {string[]} errors
 * @returns {{alarm: string, member: string, ofCluster: boolean}[]} members by their hexadecimal ids. `ofCluster` marks
 *   an alarm that blocks a tenant, but is not its own
 */
export const alarmsOf = errors => errors.map(error => ALARM.exec(error)).filter(Boolean)
  .map(([, member = '0', alarm, ofCluster]) => ({alarm, member: BigInt(member).toString(16), ofCluster: Boolean(ofCluster)}));
