import {get} from '../../api/client.js';

/**
 * One lease with its first keys. Only the list limits their number.
 *
 * @returns {Promise<{id: string, ttl: number, grantedTtl: number, keys: any[], moreKeys: boolean,
 *   hidden?: boolean}>} `hidden` if the user may not read its keys
 */
export async function findLease(id, signal) {
  const {data} = await get('api/v1/leases', {continue: id, limit: 1, keys: true}, {signal});
  const found = data.items[0];
  if (found?.id === id) return found;
  const {data: times} = await get(`api/v1/leases/${id}`, {}, {signal});
  return {...times, keys: [], moreKeys: false, hidden: true};
}
