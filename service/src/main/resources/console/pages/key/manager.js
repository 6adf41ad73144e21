/** Who has written a version of an object of Kubernetes. Authorship.java has the same rules, and explains them. */

/** An entry that is older than its version by more than this was put back from the past. */
const AGE_MILLIS_MAX = 60_000;

/** @typedef {{json?: string|null, time?: string, type?: string, version?: number}} Written */
/** @typedef {{manager: string, id: string, millis: number}} Stamp */

/**
 * @param {Written} before the version or deletion before, as far as it is known
 * @param {Written} after
 * @returns {string} empty where the data does not tell
 */
export function managerOf(before, after) {
  const [old, now] = [before, after].map(({json}) => metadataOf(json));
  if (!now || (!old && after.version !== 1)) return '';
  const known = stampsOf(old);
  const fresh = stampsOf(now).filter(({id}) => !known.some(stamp => stamp.id === id));
  const deleted = before.type === 'delete' ? millisOf(before.time) : 0;
  const earliest = Math.max(latest(known), deleted, millisOf(after.time) - AGE_MILLIS_MAX);
  const putBack = (now.generation ?? 0) < (old?.generation ?? 0) || (latest(fresh) > 0 && latest(fresh) < earliest);
  return !putBack && new Set(fresh.map(({manager}) => manager)).size === 1 ? fresh[0].manager : '';
}

/** @param {string|undefined} time */
const millisOf = time => (typeof time === 'string' && Date.parse(time)) || 0;

/** @param {Stamp[]} stamps */
const latest = stamps => Math.max(0, ...stamps.map(({millis}) => millis));

/** @param {string|null|undefined} json */
function metadataOf(json) {
  try {
    return JSON.parse(json ?? '').metadata;
  } catch {
    // Most values are no objects of Kubernetes.
    return undefined;
  }
}

/**
 * @param {{managedFields?: unknown}|undefined} metadata
 * @returns {Stamp[]}
 */
function stampsOf(metadata) {
  return (Array.isArray(metadata?.managedFields) ? metadata.managedFields : [])
    .filter(entry => entry?.manager && typeof entry.manager === 'string')
    .map(({manager, operation, subresource, time}) =>
      ({manager, id: JSON.stringify([manager, operation, subresource, time]), millis: millisOf(time)}));
}
