/** Compares the keys of a file with the store, and writes those that are still as the user has seen them. */
import {Problem, post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {toEntry} from '../../parts/bytes.js';
import {possiblePrefixes, requireNoApiServer} from './import-guard.js';

/**
 * @typedef {import('./import-file.js').FileKey} FileKey
 * @typedef {FileKey & {modRevision: number, held: boolean}} Found a key that does not exist has the revision 0, and one that
 *   has a lease now is held
 * @typedef {{overwrite: boolean, leasedKeys: boolean}} Options
 * @typedef {{written: number, changed: Found[]}} Progress the changed keys were not written
 */

/** Limits of one transaction, well below the usual ones of a member. */
const KEYS_MAX = 50;
const BYTES_MAX = 512 << 10;

/** @param {FileKey} entry */
const sizeOf = ({key, value}) => key.length + value.length;

/**
 * @param {FileKey[]} keys
 * @param {AbortSignal} signal
 * @returns {Promise<{keys: Found[], checked: boolean}>} not checked if a permission was missing for Kubernetes' objects
 */
export async function planImport(keys, signal) {
  const checked = await requireNoApiServer(new Set(keys.flatMap(possiblePrefixes)));
  /** @type {Found[]} */
  const found = [];
  for (let at = 0; at < keys.length; at += KEYS_MAX) {
    const some = keys.slice(at, at + KEYS_MAX);
    const {data} = await post('api/v1/txn', {success: some.map(({key}) => ({op: 'get', ...toEntry(key), keysOnly: true}))}, {signal})
      .catch(asRead);
    found.push(...some.map((entry, index) => {
      const [now] = data.responses[index].items;
      return {...entry, modRevision: now?.modRevision ?? 0, held: Boolean(now?.lease)};
    }));
  }
  await requireAccepted(found.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a)), signal);
  return {keys: found, checked};
}

/** A transaction that writes nothing has no unknown outcome. @param {Problem} problem @returns {never} */
function asRead(problem) {
  throw Object.assign(problem, {outcome: 'not-applied'});
}

/**
 * Only the member knows its limit, so it gets the key in a branch that never runs.
 *
 * @param {Found} entry
 * @param {AbortSignal} signal
 */
async function requireAccepted(entry, signal) {
  await post('api/v1/txn', {failure: [operation(entry)]}, {signal}).catch(problem => {
    if (problem.code === 'TOO_LARGE') throw new Problem({code: 'TOO_LARGE', detail: t('import.tooLarge', {line: entry.line})});
    asRead(problem);
  });
}

/**
 * What an import does with a key.
 *
 * @param {Found} entry
 * @param {Options} options
 * @returns {'new'|'replaced'|'kept'|'leased'}
 */
export function fateOf({leased, held, modRevision}, {overwrite, leasedKeys}) {
  if (modRevision > 0 && !overwrite) return 'kept';
  if ((leased || held) && !leasedKeys) return 'leased';
  return modRevision > 0 ? 'replaced' : 'new';
}

/** A transaction of its own for each key, so that a changed key does not stop the others. @param {Found} entry */
const operation = ({key, value, modRevision}) => ({
  op: 'txn', compare: [{...toEntry(key), modRevision}], success: [{op: 'put', ...toEntry(key), ...toEntry(value, 'value')}],
});

/**
 * @param {Found[]} keys
 * @param {(progress: Progress) => void} onProgress
 */
export async function writeImport(keys, onProgress) {
  /** @type {Progress} */
  const progress = {written: 0, changed: []};
  const send = async (/** @type {Found[]} */ batch) => {
    try {
      const {data} = await post('api/v1/txn', {success: batch.map(operation)});
      const changed = batch.filter((_, index) => !data.responses[index].succeeded);
      progress.written += batch.length - changed.length;
      progress.changed.push(...changed);
      onProgress({...progress});
    } catch (problem) {
      if (!(problem instanceof Problem && problem.code === 'TOO_LARGE' && batch.length > 1)) throw problem;
      // This member has lower limits.
      await send(batch.slice(0, batch.length >> 1));
      await send(batch.slice(batch.length >> 1));
    }
  };
  for (let at = 0, end = 0; at < keys.length; at = end) {
    let size = sizeOf(keys[end++]);
    while (end < keys.length && end - at < KEYS_MAX && size + sizeOf(keys[end]) <= BYTES_MAX) size += sizeOf(keys[end++]);
    await send(keys.slice(at, end));
  }
}
