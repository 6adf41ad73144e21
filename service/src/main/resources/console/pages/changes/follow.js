import {get} from '../../api/client.js';
import {watch} from '../../api/events.js';
import {fromEntry, same} from '../../parts/bytes.js';

/**
 * @typedef {{key: Uint8Array}|{prefix: Uint8Array}} Range
 * @typedef {{reading: boolean, compactedBefore: number, problem: import('../../api/problem.js').Problem|null}} Progress
 *   `reading` while changes of the past may still come; `compactedBefore` is 0 unless the first revisions are missing
 */

/** The time without a message after which the past may have ended. */
const QUIET_MILLIS = 300;
const RETRY_MILLIS = 2_000;

/**
 * Whether the range has changed in these revisions. A watch does not tell where its past ends.
 *
 * @param {Range} range
 * @param {number} first
 * @param {number} to
 */
async function hasChanged(range, first, to) {
  const [prefix] = Object.values(range);
  for (let from = first; from;) {
    const {data} = await get('api/v1/changes', {prefix, from, to});
    if (data.items.some((/** @type {any} */ item) => 'prefix' in range || same(fromEntry(item), prefix))) return true;
    from = data.from;
  }
  return false;
}

/**
 * Fills a log from its next revision on, until the returned function is called.
 *
 * @param {Range} range
 * @param {import('./change-log.js').ChangeLog} log
 * @param {{lenient: boolean, onNews: (progress: Progress) => void}} options if `lenient`, it begins with what
 *   compaction has left
 */
export function follow(range, log, {lenient, onNews}) {
  /** @type {Progress} */
  const progress = {reading: log.next > 0, compactedBefore: 0, problem: null};
  let timer = 0;
  let ended = false;
  /** @param {Partial<Progress>} news */
  const tell = news => ended || onNews(Object.assign(progress, news));
  /** @param {number} opened */
  const check = opened => hasChanged(range, log.next, opened).then(
    changed => changed || tell({reading: false}),
    () => checkAfter(RETRY_MILLIS, opened));
  /** @param {number} millis @param {number} opened */
  const checkAfter = (millis, opened) => {
    clearTimeout(timer);
    if (progress.reading && !ended) timer = setTimeout(check, millis, opened);
  };
  /** @type {() => () => void} */
  const open = () => watch([range], {
    startRevision: log.next,
    prevKv: true,
    onChange: change => log.add(change, change.past ? 0 : Date.now()),
    onProgress: (next, opened) => {
      log.reach(next);
      tell({reading: progress.reading && next <= opened});
      checkAfter(QUIET_MILLIS, opened);
    },
    onEnd: problem => {
      if (lenient && problem.compactRevision && log.next === log.first) {
        log.first = log.next = problem.compactRevision + 1;
        tell({compactedBefore: log.first});
        close = open();
      } else {
        tell({reading: false, problem});
      }
    },
  });
  let close = open();
  tell({});
  return () => {
    ended = true;
    clearTimeout(timer);
    close();
  };
}
