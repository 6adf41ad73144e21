import {get, post, Problem} from '../../api/client.js';
import {sentences, t} from '../../i18n/text.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';
import {nameText} from '../../parts/key-name.js';
import {lostAmong} from './read-back.js';

/**
 * @typedef {{prefix: Uint8Array}|{key: Uint8Array}|{start: Uint8Array, end: Uint8Array}} Range
 * @typedef {{range: Range, revision: number, seen?: number, deletedBy?: number, override?: string[]}} Request `seen` is
 *   the revision that the user has looked at: keys that have changed since are conflicts
 * @typedef {{type: string, key?: string, key64?: string, leaseEnded?: boolean, kubernetes?: {lost: boolean, nodePort: boolean}}} Item
 * @typedef {Item & {conflict: string, reason: string}} LeftOut
 * @typedef {{items: Item[], leftOut: LeftOut[], restricted: boolean, revision: number}} Step what one request has put
 *   back, and what not
 * @typedef {{count: number, leftOut: LeftOut[], lost: Item[], unchecked?: boolean, conflict?: Uint8Array}} Outcome
 */

/** The time that Kubernetes' controllers get to react. */
const SETTLE_MILLIS = 3000;

/** @param {Request} request */
const optionsOf = ({revision, deletedBy, override}) => ({revision, deletedBy, override: override?.join(',') || undefined});

/** The JSON of a request's first step. @param {Request} request */
export const bodyOf = request =>
  Object.assign({}, ...Object.entries(request.range).map(([name, bytes]) => toEntry(bytes, name)), optionsOf(request), {partial: true});

/**
 * Puts keys back to a revision, step by step, until all is done or somebody else has changed a key.
 *
 * @param {Request & {dryRun?: boolean}} request
 * @param {(step: Step) => void} onStep
 * @param {AbortSignal} [signal]
 * @returns {Promise<{seen: number, conflict?: Uint8Array}>}
 */
export async function restore(request, onStep, signal) {
  let seen = request.seen ?? 0;
  let next;
  do {
    const {data, revision} = request.dryRun
      ? await get('api/v1/restore', {...request.range, ...optionsOf(request), seen, continue: next}, {signal})
      : await post('api/v1/restore', {...bodyOf(request), seen, continue: next}, {signal});
    onStep({items: data.items, leftOut: data.leftOut ?? [], restricted: data.restricted ?? false, revision});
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
  const written = [];
  const {conflict} = await restore(request, ({items, leftOut, revision}) => {
    outcome.count += items.length;
    outcome.leftOut.push(...leftOut);
    const objects = items.filter(item => item.kubernetes);
    if (objects.length > 0) written.push({objects, revision});
  });
  if (written.length > 0) {
    await new Promise(resolve => setTimeout(resolve, SETTLE_MILLIS));
    try {
      for (const {objects, revision} of written) outcome.lost.push(...await lostAmong(objects, revision));
    } catch {
      // Shown as it is, the failure would seem to be that of the write.
      return {...outcome, conflict, unchecked: true};
    }
  }
  return {...outcome, conflict};
}

/**
 * Why fewer keys are back than the user has agreed to; null if all are.
 *
 * @param {Outcome} outcome
 * @param {LeftOut[]} shown what the plan has left out
 */
export function shortfall({count, leftOut, lost, unchecked, conflict}, shown) {
  const known = new Set(shown.map(item => item.key));
  const detail = sentences(
    conflict !== undefined && t('keys.restoreConflict', {count, key: nameText(conflict)}),
    lost.length > 0 && t('undo.lost', {count: lost.length, key: nameText(fromEntry(lost[0]))}),
    unchecked && t('undo.unchecked'),
  ) || (leftOut.some(item => !known.has(item.key)) && t('undo.newConflict'));
  return detail ? new Problem({code: 'CONFLICT', detail}) : null;
}
