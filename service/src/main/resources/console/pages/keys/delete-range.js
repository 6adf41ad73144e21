/** Deletes many keys, but none that somebody has written since the user looked. */
import {Problem, get, post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';

/** More keys are deleted in steps, so that other clients do not have to wait. */
export const AT_ONCE_MAX = 10_000;
const STEP = 1_000;

/**
 * The transaction for a range.
 *
 * @param {any} range as in a request: {prefix: 'text'}
 * @param {number} seen the revision that the user has looked at
 */
export const deletion = (range, seen) => ({
  compare: [{...range, modRevision: seen + 1, result: 'less'}],
  success: [{op: 'delete', ...range}],
});

async function deleteRange(range, seen) {
  const {data} = await post('api/v1/txn', deletion(range, seen));
  if (!data.succeeded) throw new Problem({code: 'CONFLICT', detail: t('keys.deleteChanged')});
  return data.responses[0].deleted;
}

/** Deletes all keys with a prefix together. @param {Uint8Array} prefix */
export const deleteAtOnce = (prefix, seen) => deleteRange(toEntry(prefix, 'prefix'), seen);

/** Deletes them step by step, up to a step with a key that somebody has written. */
export async function deleteInSteps(prefix, seen, onProgress) {
  for (let deleted = 0;;) {
    const {data} = await get('api/v1/keys', {prefix, keysOnly: true, limit: STEP});
    if (data.items.length === 0 && !data.continue) return;
    if (data.items.length === 0) throw new Error(t('keys.deleteRestricted'));
    const start = fromEntry(data.items[0]);
    const end = Uint8Array.of(...fromEntry(data.items.at(-1)), 0);
    deleted += await deleteRange({...toEntry(start, 'start'), ...toEntry(end, 'end')}, seen);
    onProgress(deleted);
  }
}
