import {get, post, Problem} from '../../api/client.js';
import {sentences, t} from '../../i18n/text.js';
import {fromEntry, toEntry} from '../../parts/bytes.js';
import {nameText} from '../../parts/key-name.js';
import {lostAmong} from './read-back.js';

/**
 * @typedef {{prefix: Uint8Array}|{key: Uint8Array}|{start: Uint8Array, end: Uint8Array}} Range
 * @typedef {{range: Range, revision: number, seen?: number, deletedBy?: number, override?: string[], waves?: Item[][]}} Request
 *   `seen` is the revision that the user has looked at: keys that have changed since are conflicts. With `waves`, only
 *   those keys are written, in that order
 * @typedef {{lost: boolean, nodePort: boolean, beingDeleted: boolean, uid: string, owners: string[], derived: boolean,
 *   earlierOwners: string[], laterOwners: string[], turn: string}} KubernetesObject
 * @typedef {import('./advice.js').Advice} Advice
 * @typedef {{type: string, key?: string, key64?: string, leaseEnded?: boolean, kubernetes?: KubernetesObject}} Item
 * @typedef {Item & {conflict: string, reason: string, absent: boolean}} LeftOut
 * @typedef {{items: Item[], leftOut: LeftOut[], advice: Advice[], restricted: boolean, revision: number}} Step what one request has put
 *   back, and what not
 * @typedef {{count: number, leftOut: LeftOut[], lost: Item[], restarts: Advice[], unchecked?: boolean, conflict?: Uint8Array}} Outcome
 */

/** The time that Kubernetes' controllers get to react. */
const SETTLE_MILLIS = 3000;

/** The time that Kubernetes gets to see one wave before the next. */
const WAVE_PAUSE_MILLIS = 2000;

/** The total length of the keys that one request names. It is well below the limits of a body. */
const NAMED_LENGTH_MAX = 16 << 10;

/** @param {number} millis */
const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

/** @param {Request} request */
const optionsOf = ({revision, deletedBy, override}) => ({revision, deletedBy, override: override?.join(',') || undefined});

/** The JSON of a request's first step. @param {Request} request */
export const bodyOf = request =>
  Object.assign({}, ...Object.entries(request.range).map(([name, bytes]) => toEntry(bytes, name)), optionsOf(request), {partial: true});

/**
 * Puts keys back to a revision, step by step, until all is done or somebody else has changed a key.
 *
 * @param {Request & {dryRun?: boolean, only?: object[], wave?: boolean, link?: boolean}} request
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
      : await post('api/v1/restore', {...bodyOf(request), only: request.only, wave: request.wave, link: request.link, seen, continue: next}, {signal});
    onStep({items: data.items, leftOut: data.leftOut ?? [], advice: data.advice ?? [], restricted: data.restricted ?? false, revision});
    seen = data.seen;
    next = data.continue;
    if ('conflict' in data || 'conflict64' in data) return {seen, conflict: fromEntry(data, 'conflict')};
  } while (next);
  return {seen};
}

/**
 * Like `restore`, wave by wave. It also stops at a conflict that the plan did not have, because the object that is left
 * out may own later ones. In the end, the objects that came before their owners get their references to them.
 *
 * @param {Request} request
 * @param {(step: Step) => void} onStep
 * @returns {Promise<{conflict?: Uint8Array}>}
 */
async function restoreInWaves(request, onStep) {
  let complete = true;
  for (const [index, wave] of request.waves.entries()) {
    if (index > 0) await pause(WAVE_PAUSE_MILLIS);
    for (const only of keyLists(wave)) {
      const {conflict} = await restore({...request, only, wave: true}, step => {
        complete &&= step.leftOut.length === 0;
        onStep(step);
      });
      if (conflict || !complete) return {conflict};
    }
  }
  const unlinked = request.waves.flat().filter(item => item.kubernetes?.laterOwners.length);
  if (unlinked.length > 0) await pause(WAVE_PAUSE_MILLIS);
  for (const only of keyLists(unlinked)) {
    const {conflict} = await restore({...request, only, link: true, seen: 0}, () => {});
    if (conflict) return {conflict};
  }
  return {};
}

/** Splits the keys of some items into lists that each fit into a request. @param {Item[]} items */
function keyLists(items) {
  const lists = [];
  let room = 0;
  for (const {key, key64} of items) {
    if (room <= 0) {
      lists.push([]);
      room = NAMED_LENGTH_MAX;
    }
    lists[lists.length - 1].push({key, key64});
    room -= (key ?? key64).length;
  }
  return lists;
}

/**
 * Writes the keys. Then it reads Kubernetes' objects again, because a controller may have deleted them at once.
 *
 * @param {Request} request
 * @returns {Promise<Outcome>}
 */
export async function carryOut(request) {
  const outcome = {count: 0, leftOut: [], lost: [], restarts: []};
  const written = [];
  const write = request.waves ? restoreInWaves : restore;
  const {conflict} = await write(request, ({items, leftOut, advice, revision}) => {
    outcome.count += items.length;
    outcome.leftOut.push(...leftOut);
    outcome.restarts.push(...advice.filter(({type}) => type === 'restart'));
    const objects = items.filter(item => item.kubernetes && !item.kubernetes.derived);
    if (objects.length > 0) written.push({objects, revision});
  });
  if (written.length > 0) {
    await pause(SETTLE_MILLIS);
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
