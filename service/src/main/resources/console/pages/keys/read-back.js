import {get, Problem} from '../../api/client.js';
import {fromEntry} from '../../parts/bytes.js';

/** @typedef {import('./restore-steps.js').Item} Item */

const PARALLEL_READS = 16;

/**
 * The objects of Kubernetes that have been deleted, replaced or marked for deletion since they were written. It reads
 * only the present, because Kubernetes compacts the history every few minutes.
 *
 * @param {Item[]} objects
 * @param {number} revision by which they were written
 * @returns {Promise<Item[]>}
 */
export async function lostAmong(objects, revision) {
  const lost = [];
  for (let at = 0; at < objects.length; at += PARALLEL_READS) {
    const some = objects.slice(at, at + PARALLEL_READS);
    const verdicts = await Promise.all(some.map(object => isLost(fromEntry(object), revision)));
    lost.push(...some.filter((_, index) => verdicts[index]));
  }
  return lost;
}

/**
 * @param {Uint8Array} key
 * @param {number} revision
 */
async function isLost(key, revision) {
  try {
    const {data} = await get('api/v1/keys/', {key, kubernetes: true});
    return data.createRevision > revision || Boolean(objectIn(data)?.metadata?.deletionTimestamp);
  } catch (problem) {
    if (problem instanceof Problem && problem.code === 'KEY_NOT_FOUND') return true;
    throw problem;
  }
}

/**
 * The member decodes protobuf and CBOR. Custom resources are usually JSON.
 *
 * @param {{kubernetes?: {object?: object}, value?: string}} entry
 * @returns {{metadata?: {deletionTimestamp?: string}}|undefined}
 */
const objectIn = entry => entry.kubernetes?.object ?? (entry.value?.startsWith('{') ? JSON.parse(entry.value) : undefined);
