import {get} from '../../api/client.js';
import {readStatus} from '../../api/health.js';
import {compare, fromEntry} from '../../parts/bytes.js';

/** @typedef {{type: string, key?: string, key64?: string, modRevision: number, time?: string}} Change */

const SLASH = 47;
const PAUSE_MAX_MILLIS = 1000;

/** A series ends where its folder has no change for so many revisions. */
const STEP_REVISIONS = 2_000;

/** @param {Uint8Array} key */
export const folderOf = key => key.subarray(0, key.lastIndexOf(SLASH) + 1);

/**
 * The request that takes back the whole deletion of which a key was a part. That is its revision, if this has deleted
 * several keys. Otherwise it is the series of deletions around it, because many programs delete a folder key by key.
 *
 * @param {Uint8Array} key
 * @param {number} revision
 * @param {AbortSignal} signal
 * @returns {Promise<import('./job.js').Request>}
 */
export async function wholeDeletion(key, revision, signal) {
  let deleted = (await changesBetween(new Uint8Array(), revision, revision, signal)).filter(({type}) => type === 'delete');
  if (deleted.length === 1) {
    const [earlier, later] = await Promise.all([true, false].map(backwards => series(deleted[0], backwards, signal)));
    deleted = [...earlier.reverse(), ...deleted, ...later];
  }
  if (deleted.length < 2) return {range: {key}, revision: revision - 1, deletedBy: revision};
  const keys = deleted.map(change => fromEntry(change)).sort(compare);
  return {
    range: {start: keys[0], end: Uint8Array.from([...keys[keys.length - 1], 0])},
    revision: deleted[0].modRevision - 1,
    deletedBy: deleted[deleted.length - 1].modRevision,
  };
}

/**
 * The deletions in the same folder that follow or precede one, the nearest first, up to a pause or another change.
 *
 * @param {Change} start
 * @param {boolean} backwards
 * @param {AbortSignal} signal
 */
async function series(start, backwards, signal) {
  const folder = folderOf(fromEntry(start));
  const {data: status} = await readStatus(signal);
  /** @type {Change[]} */
  const found = [];
  for (let last = start; ;) {
    const at = last.modRevision;
    const changes = backwards
      ? (await changesBetween(folder, Math.max(1, status.compactRevision + 1, at - STEP_REVISIONS), at - 1, signal)).reverse()
      : await changesBetween(folder, at + 1, Math.min(status.revision, at + STEP_REVISIONS), signal);
    if (changes.length === 0) return found;
    for (const change of changes) {
      const soon = Math.abs(Date.parse(change.time ?? '') - Date.parse(last.time ?? '')) <= PAUSE_MAX_MILLIS;
      if (!soon || change.type !== 'delete' || folderOf(fromEntry(change)).length > folder.length) return found;
      found.push(change);
      last = change;
    }
  }
}

/**
 * @param {Uint8Array} prefix
 * @param {number} first
 * @param {number} to
 * @param {AbortSignal} signal
 * @returns {Promise<Change[]>}
 */
async function changesBetween(prefix, first, to, signal) {
  const pages = [];
  for (let from = first; from && from <= to;) {
    const {data} = await get('api/v1/changes', {prefix, from, to}, {signal});
    pages.push(data.items);
    from = data.from;
  }
  return pages.flat();
}
