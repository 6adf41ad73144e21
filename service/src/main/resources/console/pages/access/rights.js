import {boundsOf, contains} from '../../api/ranges.js';
import {compare, same} from '../../parts/bytes.js';
import {operands} from '../../parts/operands.js';

/**
 * What roles allow. Pure. A permission is `{type: 'read'|'write'|'readwrite', key, end}` with bytes;
 * without an end, it is for one key.
 */

const isOpen = end => end.length === 1 && end[0] === 0;

/** The keys of a permission; an end of null means the last key. */
export function boundsOfPermission({key, end}) {
  if (end.length === 0) return boundsOf({key});
  const start = isOpen(key) ? new Uint8Array() : key;
  return {start, end: isOpen(end) ? null : end};
}

/** How to say which keys these are: one, those with a prefix, all, or a range. */
export function kindOf({key, end}) {
  if (end.length === 0) return 'key';
  const bounds = boundsOfPermission({key, end});
  if (bounds.end === null) return bounds.start.length === 0 ? 'all' : 'from';
  const prefix = boundsOf({prefix: key});
  return prefix.end && same(prefix.end, end) ? 'prefix' : 'range';
}

/** The same keys as the last arguments of etcdctl, after other words such as the name of a role. */
export function rangeArguments(range, ...before) {
  const {key, end} = range;
  const kind = kindOf(range);
  const flags = {prefix: ['--prefix'], from: ['--from-key'], all: ['--prefix']}[kind] ?? [];
  const keys = {range: [key, end], all: ['']}[kind] ?? [key];
  return [...flags, ...operands(...before, ...keys)];
}

/** A permission's key and end for what somebody has chosen. */
export function rangeOf(kind, start, end) {
  const zero = Uint8Array.of(0);
  if (kind === 'key') return {key: start, end: new Uint8Array()};
  if (kind === 'range') return {key: start, end};
  if (kind === 'all' || start.length === 0) return {key: zero, end: zero};
  return {key: start, end: kind === 'from' ? zero : boundsOf({prefix: start}).end ?? zero};
}

const allows = (permission, action) => permission.type === 'readwrite' || permission.type === action;

/** The permission that covers the most keys from a place on. */
function furthest(permissions, place) {
  return permissions
    .filter(({bounds}) => contains(bounds, place))
    .reduce((best, next) => {
      if (!best || next.bounds.end === null) return next;
      return best.bounds.end !== null && compare(next.bounds.end, best.bounds.end) > 0 ? next : best;
    }, null);
}

/**
 * Whether a user may read or write keys. Several permissions may cover a range together.
 *
 * @param {{name: string, permissions: any[]}[]} roles those of the user
 * @param {'read'|'write'} action
 * @param {{start: Uint8Array, end: Uint8Array|null}} wanted an end of null means the last key
 * @returns {{role: string, type?: string, key?: Uint8Array, end?: Uint8Array}[]|null} the permissions that decide it,
 *   or null if they do not suffice; the role root needs none
 */
export function decide(roles, action, wanted) {
  if (roles.some(role => role.name === 'root')) return [{role: 'root'}];
  const permissions = roles.flatMap(role => role.permissions
    .filter(permission => allows(permission, action))
    .map(permission => (
      {...permission, role: role.name, bounds: boundsOfPermission(permission)})));
  const used = [];
  for (let place = wanted.start; ;) {
    const next = furthest(permissions, place);
    if (!next) return null;
    used.push(next);
    const {end} = next.bounds;
    if (end === null || (wanted.end !== null && compare(end, wanted.end) >= 0)) return used;
    place = end;
  }
}
