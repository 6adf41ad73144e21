/** What the members remember of the recent past: the figures of this one, and the events of the cluster. */
import {useRef} from '../lib.js';
import {useRefresh} from '../parts/refresh.js';
import {useResource} from '../parts/state.js';
import {get} from './client.js';

/**
 * @typedef {{unixMillis: number, writesPerSecond: number, readsPerSecond: number, responseMillis?: number,
 *   syncMillis?: number, watchers: number, leases: number, connections: number, dataBytes: number}} Sample
 * @typedef {{member: string, intervalMillis: number, keys: number, diskFreeBytes: number, samples: Sample[]}} Figures
 * @typedef {{time: string, kind: string, level: string, message: string, facts: Record<string, string>,
 *   seenBy: string[]}} ClusterEvent
 * @typedef {import('./problem.js').Problem} Problem
 * @typedef {{items?: ClusterEvent[], missing?: string[], cut?: string[], problem: Problem|null}} Events the newest
 *   first, the members that have not told theirs, and the kinds that have lost old ones; none until the member has answered
 */

const SAMPLES_MAX = 720;

/**
 * Asks only for the samples that are new.
 *
 * @param {Figures|undefined} known
 * @param {AbortSignal} signal
 * @returns {Promise<Figures>}
 */
async function readFigures(known, signal) {
  const {data} = await get('api/v1/recent/figures', {after: known?.samples.at(-1)?.unixMillis}, {signal});
  if (!known) return data;
  // A load balancer may lead to another member, whose figures do not continue these.
  if (known.member !== data.member) return readFigures(undefined, signal);
  return {...data, samples: [...known.samples, ...data.samples].slice(-SAMPLES_MAX)};
}

/** @returns {{figures: Figures|undefined, problem: Problem|null}} no figures until the member has answered */
export function useFigures() {
  const known = useRef(/** @type {Figures|undefined} */ (undefined));
  const figures = useResource(signal => readFigures(known.current, signal));
  known.current = figures.data;
  useRefresh(figures);
  return {figures: figures.data, problem: figures.problem};
}

/** @returns {Events} */
export function useEvents() {
  const events = useResource(signal => get('api/v1/recent/events', {}, {signal}));
  useRefresh(events);
  return {...events.data, problem: events.problem};
}
