import {get, post, Problem} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';
import {nameText} from '../../parts/key-name.js';

/**
 * @typedef {{prefix: Uint8Array}|{key: Uint8Array}|{start: Uint8Array, end: Uint8Array}} Range
 * @typedef {{range: Range, revision: number, seen?: number, deletedBy?: number, override?: string[]}} Request `seen` is
 *   the revision that the user has looked at: keys that have changed since are conflicts
 * @typedef {{type: string, key?: string, key64?: string, leaseEnded?: boolean, kubernetes?: {lost: boolean, nodePort: boolean}}} Item
 * @typedef {Item & {conflict: string, reason: string}} LeftOut
 * @typedef {{count: number, leftOut: LeftOut[], lost: Item[], conflict?: Uint8Array}} Outcome
 */

/** The time that Kubernetes' controllers get to react. */
const SETTLE_MILLIS = 3000;

/** @param {Request} request */
const optionsOf = ({revision, deletedBy, override}) => ({revision, deletedBy, override: override?.join(',') || undefined});

/** The JSON of a request's first step. @param {Request} request */
export const bodyOf = request =>
  Object.assign({}, ...Object.entries(request.range).map(([name, bytes]) => toEntry(bytes, name)), optionsOf(request));

/**
 * Puts keys back to a revision, step by step, until all is done or somebody else has changed a key.
 *
 * @param {Request & {dryRun?: boolean}} request
 * @param {(items: Item[], leftOut: LeftOut[]) => void} onStep what a step has put back, and what not
 * @param {AbortSignal} [signal]
 * @returns {Promise<{seen: number, conflict?: Uint8Array}>}
 */
export async function restore(request, onStep, signal) {
  let seen = request.seen ?? 0;
  let next;
  do {
    const {data} = request.dryRun
      ? await get('api/v1/restore', {...request.range, ...optionsOf(request), seen, continue: next}, {signal})
      : await post('api/v1/restore', {...bodyOf(request), seen, continue: next}, {signal});
    onStep(data.items, data.leftOut ?? []);
    seen = data.seen;
    next = data.continue;
    if ('conflict' in data || 'conflict64' in data) return {seen, conflict: fromEntry(data, 'conflict')};
  } while (next);
  return {seen};
}

/**
 * Writes the keys. Then it reads Kubernetes' objects again, because a controller may have deleted them at once.
 *
 * @param {Request} request
 * @returns {Promise<Outcome>}
 */
export async function carryOut(request) {
  const outcome = {count: 0, leftOut: [], lost: []};
  const objects = new Set();
  const {conflict} = await restore(request, (items, leftOut) => {
    outcome.count += items.length;
    outcome.leftOut.push(...leftOut);
    items.filter(item => item.kubernetes).forEach(item => objects.add(item.key));
  });
  if (objects.size > 0 && conflict === undefined) {
    await new Promise(resolve => setTimeout(resolve, SETTLE_MILLIS));
    await restore({...request, seen: 0, dryRun: true}, (items, leftOut) => {
      outcome.lost.push(...[...items, ...leftOut].filter(item => item.kubernetes?.lost && objects.has(item.key)));
    });
  }
  return {...outcome, conflict};
}

/**
 * Why fewer keys are back than the user has agreed to; null if all are.
 *
 * @param {Outcome} outcome
 * @param {LeftOut[]} shown what the plan has left out
 */
export function shortfall({count, leftOut, lost, conflict}, shown) {
  const problem = detail => new Problem({code: 'CONFLICT', detail});
  if (conflict !== undefined) return problem(t('keys.restoreConflict', {count, key: nameText(conflict)}));
  if (lost.length > 0) return problem(t('undo.lost', {count: lost.length, key: nameText(fromEntry(lost[0]))}));
  const known = new Set(shown.map(item => item.key));
  return leftOut.every(item => known.has(item.key)) ? null : problem(t('undo.newConflict'));
}
