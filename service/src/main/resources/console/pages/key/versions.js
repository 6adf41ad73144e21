import {useEffect, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {textOf} from '../../parts/bytes.js';
import {useResource} from '../../parts/state.js';
import {formatted, withoutManagedFields, withoutPart} from './formats.js';
import {PART_BYTES, isKubernetes, missing, readKey, readKubernetes} from './read-key.js';

/**
 * The versions of a key, newest first.
 *
 * @param {import('./read-key.js').Entry} entry
 */
export function useVersions({key, modRevision}) {
  const [older, setOlder] = useState({items: [], before: undefined, problem: null});
  const first = useResource(async signal => {
    try {
      const {data, revision} = await get('api/v1/history/', {key, limit: 50}, {signal});
      return {...data, revision};
    } catch (problem) {
      if (problem.code !== 'KEY_NOT_FOUND') throw problem;
      return {items: [], compactRevision: 0, revision: 0};
    }
  }, [modRevision]);
  useEffect(() => setOlder({items: [], before: first.data?.before, problem: null}), [first.data]);
  const more = async () => {
    try {
      const {data} = await get('api/v1/history/', {key, limit: 100, before: older.before});
      setOlder({items: [...older.items, ...data.items], before: data.before, problem: null});
    } catch (problem) {
      setOlder({...older, problem});
    }
  };
  const items = [...first.data?.items ?? [], ...older.items];
  return {first, items, more: older.before ? more : null, problem: older.problem};
}

/**
 * The revision at which a version can be read. Compaction removes older revisions, but not the
 * version that was current then.
 */
export const readableAt = (version, compactRevision) => Math.max(version.modRevision, compactRevision);

/**
 * The value of a version with its readable text, which is null if there is none. Nothing stands for
 * a deletion.
 *
 * @returns {Promise<{value: Uint8Array, text: string|null, whole: boolean, json?: string}>}
 */
export async function readVersion(key, version, compactRevision, signal) {
  if (!version || version.type === 'delete') return {value: missing(key).value, text: '', whole: true};
  const revision = readableAt(version, compactRevision);
  const {value, whole} = await readKey(key, revision, signal);
  if (!isKubernetes(value)) return {value, text: textOf(value), whole};
  const found = await readKubernetes(key, revision, signal);
  return {value, text: found?.json ? formatted(withoutManagedFields(found.json), 'yaml') : null, whole: true, json: found?.json};
}

/** What to compare: the texts if both have one, else the bytes; of both the beginning if one is not whole. */
export function comparable(before, after) {
  if (!before.whole || !after.whole) {
    const [old, now] = [before, after].map(({value}) => withoutPart(value.subarray(0, PART_BYTES)));
    return {before: old, after: now, part: true};
  }
  return before.text !== null && after.text !== null
    ? {before: before.text, after: after.text} : {before: before.value, after: after.value};
}
