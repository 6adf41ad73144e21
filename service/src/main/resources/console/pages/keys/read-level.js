import {get} from '../../api/client.js';
import {compare, fromEntry} from '../../parts/bytes.js';

const LIMIT = 200;

/**
 * Reads a page of a level. A page of the store may be empty and still not be the last, so this goes
 * on until there is something to show.
 *
 * @param {import('./place.js').Place} place
 * @param {string} [token] where to go on
 * @param {AbortSignal} [signal]
 * @returns {Promise<{revision: number, entries: any[], next?: string, restricted: boolean}>}
 */
export async function readPage({prefix, delimiter, revision}, token, signal) {
  const query = {prefix, delimiter, limit: LIMIT, keysOnly: true};
  if (revision) query.revision = revision;
  let next = token;
  for (;;) {
    const {data} = await get('api/v1/keys', {...query, continue: next}, {signal});
    next = data.continue;
    const entries = [...data.folders.map(folderOf), ...data.items.map(keyOf)]
      .sort((a, b) => compare(a.name, b.name));
    if (entries.length > 0 || !next) {
      return {revision: data.revision, entries, next, restricted: data.restricted === true};
    }
  }
}

const folderOf = entry => ({folder: true, name: fromEntry(entry, 'prefix')});

/** An entry for a key, from any answer that lists keys without values. */
export const keyOf = entry => ({
  folder: false, name: fromEntry(entry), size: entry.valueBytes, revision: entry.modRevision,
  lease: entry.lease,
});
