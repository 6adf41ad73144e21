/** An undo as a job of the member, which plans, orders, writes and reads back. The page only asks and follows. */
import {Problem, del, get, post} from '../../api/client.js';
import {toEntry} from '../../parts/bytes.js';

/**
 * @typedef {{prefix: Uint8Array}|{key: Uint8Array}|{start: Uint8Array, end: Uint8Array}} Range
 * @typedef {{range: Range, revision?: number, seen?: number, action?: number, last?: number}} Request it has a revision to go
 *   back to, or an action. `seen` is the revision that the user has looked at. A key that has changed since is not overwritten
 * @typedef {{key: Uint8Array, reason: string, answer?: 'with'|'without'}} Question
 * @typedef {{override: string[], leasedKeys?: boolean, endedLeases?: boolean, questions?: Question[]}} Choices
 * @typedef {{key?: string, key64?: string}} Named
 * @typedef {{type: string, key: string, manager?: string, command?: string}} Advice
 * @typedef {Named & {command: string, destroys: string}} Removal
 * @typedef {{revision: number, seen: number, restored: number, deleted: number,
 *   items: (Named & {type: string, leaseEnded?: boolean, earlierRevision?: number})[],
 *   questions: (Named & {reason: string})[], removals: Removal[], beside: import('./action.js').Action[], mayBeCut?: boolean,
 *   leftOut: (Named & {conflict: string, reason: string, earlierRevision?: number})[], leftOutCount: number, conflicts: Record<string, number>,
 *   leftAlone: (Named & {reason: string})[], held: number, leaseEnded: number, advice: Advice[], restricted?: boolean,
 *   beingDeleted?: string, beingDeleted64?: string, shortage?: {neededBytes: number, quotaBytes: number}}} Plan its lists have
 *   only their first keys
 * @typedef {{restored: number, deleted: number, setbacks: (Named & {type: string, reason: string})[], setbackCount: number}} Result
 * @typedef {{id: string, state: string, plan?: Plan, result?: Result, error?: {code: string, detail: string}}} State
 */

const PATH = 'api/v1/undo';

/** How often the progress is renewed. */
const FOLLOW = {wait: '1s'};

/** Where each request may reach another member, one request has to do it all. */
const IN_ONE = {query: {wait: '60s'}, timeoutMillis: 80_000};
const REPEATS_MAX = 3;

/** @param {State} state */
const isBusy = ({state}) => state === 'planning' || state === 'writing';

/** A job that this does not reach expires by itself. @param {string} id */
const forget = id => del(`${PATH}/${id}`).catch(() => {});

/**
 * Asks for a job until it is neither planning nor writing.
 *
 * @param {Promise<{data: State}>} first the answer to the request that has begun that
 * @param {any} again the body for a member that does not know the job
 * @param {(state: State) => void} onState
 */
async function follow(first, again, onState) {
  let repeats = 0;
  const repeat = (/** @type {Problem} */ problem) => {
    if (problem.code !== 'UNDO_NOT_FOUND' || ++repeats > REPEATS_MAX) throw problem;
    return post(PATH, again, IN_ONE);
  };
  for (let answer = first; ;) {
    /** @type {State} */
    const state = (await answer.catch(repeat)).data;
    onState(state);
    if (!isBusy(state)) return state;
    answer = get(`${PATH}/${state.id}`, FOLLOW);
  }
}

/** The same choices as flags of `metastore undo`. @param {Choices} choices */
export const flagsOf = ({override, leasedKeys, endedLeases, questions = []}) => [
  ...override.flatMap(kind => ['--override', kind]), ...leasedKeys ? ['--leased-keys'] : [], ...endedLeases ? ['--ended-leases'] : [],
  ...questions.flatMap(({key, answer}) => (answer ? [`--${answer}`, key] : [])),
];

/** A job that has its plan. */
export class Job {
  #body;
  #id;
  #writing = false;

  /** @param {any} body that has asked for the plan @param {string} id @param {Plan} plan */
  constructor(body, id, plan) {
    this.#body = body;
    this.#id = id;
    /** As the user sees it, also if another job has to carry it out. */
    this.plan = plan;
  }

  /**
   * Has the member make a plan.
   *
   * @param {Request} request
   * @param {Choices} choices
   * @param {AbortSignal} signal makes the member forget the job, unless that is writing
   */
  static async planned({range, ...rest}, {override, questions = [], ...permits}, signal) {
    const keys = Object.entries(range).map(([name, bytes]) => toEntry(bytes, name));
    const body = Object.assign({}, ...keys, rest, permits, {override: override.join(',') || undefined});
    for (const {key, answer} of questions) {
      if (answer) (body[answer] ??= []).push(toEntry(key));
    }
    signal.throwIfAborted();
    // No request is aborted, because its answer has the ID that is to be forgotten.
    const ended = await follow(post(PATH, body, {query: FOLLOW}), body, ({id}) => {
      if (signal.aborted) forget(id);
      signal.throwIfAborted();
    });
    if (ended.error) throw new Problem(ended.error);
    const job = new Job(body, ended.id, /** @type {Plan} */ (ended.plan));
    signal.addEventListener('abort', () => job.#writing || forget(job.#id));
    return job;
  }

  /** The request that carries out the same plan with the same guards, at any member. @param {boolean} force */
  inOne(force) {
    const body = {...this.#body, seen: this.plan.seen, run: true, ...this.#consent(force)};
    return {method: 'POST', path: PATH, query: IN_ONE.query, body};
  }

  /** The user has seen which keys are left out. @param {boolean} force */
  #consent(force) {
    return {partial: this.plan.leftOutCount > 0, force: force || undefined};
  }

  /**
   * Writes the plan. After a failure, another call goes on with it.
   *
   * @param {boolean} force also if the room is short, or the action may be cut
   * @param {(state: State) => void} onProgress
   * @returns {Promise<State>} done, incomplete or failed
   */
  async run(force, onProgress) {
    this.#writing = true;
    const first = post(`${PATH}/${this.#id}/run`, this.#consent(force), {query: FOLLOW});
    const ended = await follow(first, this.inOne(force).body, state => {
      this.#id = state.id;
      onProgress(state);
    });
    this.#writing = false;
    return ended;
  }
}
