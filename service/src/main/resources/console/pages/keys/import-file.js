/** Reads and checks the whole file of an import. It asks the member nothing. */
import {Problem} from '../../api/problem.js';
import {t} from '../../i18n/text.js';
import {base64url, startsWith, textOf, utf8} from '../../parts/bytes.js';
import {EncodingError, FILE_BYTES_MAX, eachLine, encodingOf, readKeyLine} from './key-lines.js';

/** @typedef {{key: Uint8Array, value: Uint8Array, leased: boolean, line: number}} FileKey */

/** @param {string} detail */
const invalid = detail => new Problem({code: 'INVALID_ARGUMENT', detail});

/**
 * @param {Blob} file
 * @returns {Promise<FileKey[]>} at least one
 * @throws {Problem} that names the first line that is wrong
 */
export async function readKeys(file) {
  if (file.size > FILE_BYTES_MAX) throw new Problem({code: 'TOO_LARGE', detail: t('keys.exportTooLarge')});
  /** @type {Map<string, FileKey>} */
  const keys = new Map();
  const add = (/** @type {string} */ text, /** @type {number} */ line) => {
    const entry = readLine(text, line);
    const name = base64url(entry.key);
    const first = keys.get(name);
    if (first) throw invalid(t('import.duplicate', {line, first: first.line}));
    keys.set(name, entry);
  };
  try {
    await eachLine(file.stream(), add, await encodingOf(file));
  } catch (failure) {
    throw failure instanceof EncodingError ? invalid(t('import.encoding')) : failure;
  }
  if (keys.size === 0) throw invalid(t('import.emptyFile'));
  return [...keys.values()];
}

/** @param {string} text @param {number} line @returns {FileKey} */
function readLine(text, line) {
  let entry;
  try {
    entry = readKeyLine(text);
  } catch {
    throw invalid(t('import.badLine', {line}));
  }
  if (entry.key.length === 0) throw invalid(t('import.emptyKey', {line}));
  return {...entry, line};
}

/**
 * The deepest folder that has all the keys, and whose name is text.
 *
 * @param {FileKey[]} keys
 * @param {string} delimiter
 */
export function commonFolder(keys, delimiter) {
  let shared = keys[0].key.subarray(0, -1);
  for (const {key} of keys) {
    while (!startsWith(key.subarray(0, -1), shared)) shared = shared.subarray(0, -1);
  }
  while (textOf(shared)?.endsWith(delimiter || '/') !== true && shared.length > 0) shared = shared.subarray(0, -1);
  return textOf(shared);
}

/**
 * Gives the keys another prefix.
 *
 * @param {FileKey[]} keys
 * @param {string} from
 * @param {Uint8Array} to
 * @returns {FileKey[]}
 */
export function renamed(keys, from, to) {
  const prefix = utf8(from);
  return keys.map(entry => {
    if (!startsWith(entry.key, prefix)) throw invalid(t('import.otherPrefix', {line: entry.line, prefix: from}));
    const key = new Uint8Array(to.length + entry.key.length - prefix.length);
    if (key.length === 0) throw invalid(t('import.emptyKey', {line: entry.line}));
    key.set(to);
    key.set(entry.key.subarray(prefix.length), to.length);
    return {...entry, key};
  });
}
