/** What the page of keys shows: a prefix, how it is divided, and at which revision. */
import {startsWith, textOf, utf8} from '../../parts/bytes.js';
import {link} from '../../routes.js';

const DELIMITER = '/';

/**
 * @typedef {{prefix: Uint8Array, delimiter: string, revision: number, search: string, in: string, selector: string,
 *   where: string, select: string}} Place a revision of 0 is the present; an empty delimiter gives a flat list
 * @returns {Place}
 */
export function placeOf(params) {
  return {
    prefix: params.prefix ?? new Uint8Array(),
    delimiter: params.delimiter ?? DELIMITER,
    revision: Number(params.revision) || 0,
    search: params.search ?? '',
    in: params.in ?? 'both',
    selector: params.selector ?? '',
    where: params.where ?? '',
    select: params.select ?? '',
  };
}

/** What a search asks of the fields of values. */
export const queryOf = ({selector, where, select}) => ({selector, where, select});

export const hasQuery = place => Object.values(queryOf(place)).some(Boolean);

export const isSearch = place => Boolean(place.search) || hasQuery(place);

/** The address of a place that differs from this one in some fields. A search stays behind. */
export function addressOf(place, changes = {}) {
  const {prefix, delimiter, revision, search, in: within, selector, where, select} =
    {...place, search: '', selector: '', where: '', select: '', ...changes};
  return link('keys', {
    prefix,
    delimiter: delimiter === DELIMITER ? undefined : delimiter,
    revision: revision || undefined,
    search: search || undefined,
    in: search && within !== 'both' ? within : undefined,
    selector: selector || undefined,
    where: where || undefined,
    select: select || undefined,
  });
}

/** The address of a key at the revision that the user looks at. */
export const keyAddress = (key, revision) => link('key', {key, revision: revision || undefined});

/**
 * The folders that lead to a prefix, and what the prefix has behind the last delimiter.
 *
 * @param {Uint8Array} prefix
 * @param {string} delimiter
 * @returns {{folders: {name: Uint8Array, prefix: Uint8Array}[], rest: Uint8Array}}
 */
export function crumbsOf(prefix, delimiter) {
  const mark = utf8(delimiter);
  const folders = [];
  let from = 0;
  for (let at = 0; mark.length > 0 && at + mark.length <= prefix.length; at++) {
    if (!startsWith(prefix.subarray(at), mark)) continue;
    const end = at + mark.length;
    folders.push({name: prefix.subarray(from, at), prefix: prefix.subarray(0, end)});
    from = end;
    at = end - 1;
  }
  return {folders, rest: prefix.subarray(from)};
}

/** The name of the row that a key belongs to: its folder, or the key itself. */
export function rowOf(key, {prefix, delimiter}) {
  const [folder] = crumbsOf(key.subarray(prefix.length), delimiter).folders;
  return folder ? key.subarray(0, prefix.length + folder.prefix.length) : key;
}

/** What a command or an address contains for some bytes: text where possible. */
export const argument = bytes => textOf(bytes) ?? bytes;
