/** What the events of the cluster mean. Pure. */

/** @typedef {import('../../api/recent.js').ClusterEvent} ClusterEvent */

/** Kinds that come by a schedule or in large numbers, and would hide the others. */
const ROUTINE = ['compaction', 'backup', 'tenant-added'];

/**
 * Leaves one row of each routine kind between two other events: the newest, with the number of those before it.
 *
 * @param {ClusterEvent[]} events the newest first
 */
export function folded(events) {
  /** @type {{event: ClusterEvent, earlier: number}[]} */
  const rows = [];
  let first = 0;
  for (const event of events) {
    const same = rows.slice(first).find(row => row.event.kind === event.kind);
    if (same) same.earlier++;
    else rows.push({event, earlier: 0});
    if (!ROUTINE.includes(event.kind)) first = rows.length;
  }
  return rows;
}

/**
 * Since when a member has not responded, if one of the others has seen it fail.
 *
 * @param {ClusterEvent[]|undefined} events the newest first
 * @param {string} id
 * @returns {string|undefined}
 */
export function downSince(events, id) {
  const last = events?.find(({kind, facts}) => facts['member-id'] === id && ['member-down', 'member-back'].includes(kind));
  return last?.kind === 'member-down' ? last.facts.since : undefined;
}
