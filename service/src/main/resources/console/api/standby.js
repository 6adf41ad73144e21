/**
 * What /api/v1/status says about the cluster's mode.
 *
 * @typedef {{mode: 'primary'|'loading'|'standby', primary: string, lagSeconds: number, lagRevisions: number,
 *   following: boolean, loadedBytes: number, baseBytes: number, yielded: boolean, sealed: boolean,
 *   obstacle: string}} Standby
 */

/** From this lag on, the follower is not ready either, and a switch does not begin. */
export const LAG_SECONDS_MAX = 10;

/**
 * @param {{cluster: {standby?: Standby}}|null} status
 * @returns {Standby|undefined} nothing in a primary
 */
export function standbyOf(status) {
  const standby = status?.cluster.standby;
  return standby?.mode === 'primary' ? undefined : standby;
}

/**
 * Where the data is, if a move has made this standby.
 *
 * @param {{own?: {place: string, otherCluster?: string}}} status
 * @returns {{place: string, cluster: string}|undefined}
 */
export function moveOf({own}) {
  return own?.otherCluster && own.place !== 'here' ? {place: own.place, cluster: own.otherCluster} : undefined;
}

/**
 * The most important thing about a standby, which also names its texts. Only `following` needs no attention.
 *
 * @param {Standby} standby
 * @returns {'obstacle'|'sealed'|'yielded'|'silent'|'loading'|'behind'|'following'}
 */
export function stateOf({mode, obstacle, sealed, yielded, following, lagSeconds}) {
  if (obstacle) return 'obstacle';
  if (sealed) return 'sealed';
  if (yielded) return 'yielded';
  if (mode === 'loading') return 'loading';
  if (!following) return 'silent';
  return lagSeconds >= LAG_SECONDS_MAX ? 'behind' : 'following';
}

/**
 * @param {Standby} standby
 * @returns {'info'|'warn'|'bad'}
 */
export function toneOf(standby) {
  const state = stateOf(standby);
  return state === 'following' ? 'info' : state === 'obstacle' ? 'bad' : 'warn';
}
