import {Problem, get, post} from '../../api/client.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';

const orNull = request => request.then(({data}) => data, () => null);

/**
 * A lock with its queue, and what is known of its holder. A user may see the queue and still not
 * the lease.
 *
 * @param {Uint8Array} name
 * @returns {Promise<{queue: any[], more: boolean, value: any|null, lease: any|null}|null>}
 */
export async function findLock(name, signal) {
  const {data} = await get('api/v1/locks', {name}, {signal});
  const [lock] = data.items;
  if (!lock) return null;
  const [holder] = lock.queue;
  const [value, lease] = await Promise.all([
    orNull(get('api/v1/keys', {key: fromEntry(holder)}, {signal})),
    orNull(get(`api/v1/leases/${holder.lease}`, {}, {signal})),
  ]);
  return {...lock, value, lease};
}

/** Deletes the key of a holder if it still is the same. */
export function releaseTxn(holder) {
  const key = toEntry(fromEntry(holder));
  return {
    compare: [{...key, createRevision: holder.createRevision, result: 'equal'}],
    success: [{op: 'delete', ...key}],
  };
}

/** Takes the lock from a holder. Fails if it has released the lock by itself. */
export async function release(holder) {
  const {data} = await post('api/v1/txn', releaseTxn(holder));
  if (!data.succeeded) throw new Problem({code: 'REVISION_MISMATCH'});
}
