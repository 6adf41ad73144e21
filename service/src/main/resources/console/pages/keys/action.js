/** An action is what one command did, with what controllers did because of it. The member finds them. */
import {html} from '../../lib.js';
import {get} from '../../api/client.js';
import {fromEntry} from '../../parts/bytes.js';
import {Clock} from '../../parts/revision-time.js';
import {escaped} from '../../parts/unseen.js';

/**
 * @typedef {{action: number, last: number, time?: string, what: string, deleted: number, changed: number, created: number,
 *   key?: string, key64?: string, prefix?: string, prefix64?: string, growing?: boolean}} Action `action` is its name, which
 *   is its first revision
 */

const PATH = 'api/v1/actions';

/**
 * The latest actions with keys below a prefix.
 *
 * @param {{prefix: Uint8Array, from: number, limit: number}} query
 * @param {AbortSignal} signal
 * @returns {Promise<{items: Action[], more?: boolean}>}
 */
export const latestActions = async (query, signal) => (await get(PATH, query, {signal})).data;

/**
 * The action that has a change. There is none for a key with a lease, or for Kubernetes' own work.
 *
 * @param {Uint8Array} key
 * @param {number} revision
 * @param {AbortSignal} signal
 * @returns {Promise<Action|null>}
 */
export const actionWith = async (key, revision, signal) => (await get(PATH, {key, revision}, {signal})).data.items[0] ?? null;

/**
 * The request that takes back an action. The member refuses it if the action has grown.
 *
 * @param {Action} action
 * @returns {import('./job.js').Request}
 */
export const requestFor = action => ({range: {prefix: fromEntry(action, 'prefix')}, action: action.action, last: action.last});

/** The member's words for an action, which are in English. @param {{action: Action}} props */
export const What = ({action}) => html`<span lang="en" class="action-what">${escaped(action.what)}</span>`;

/** When an action began, and what it did. @param {{action: Action}} props */
export const ActionLine = ({action}) =>
  html`${action.time && html`<span class="quiet"><${Clock} at=${action.time} /></span>`} <${What} action=${action} />`;
