import {fromEntry, toEntry} from '../parts/bytes.js';
import {Problem, send} from './client.js';
import {readMessages} from './event-stream.js';
import {boundsOf, contains, cover} from './ranges.js';

/**
 * Changes as they happen. The whole page shares one stream, because browsers open only six
 * connections to a host. The stream resumes by itself, and rests while the page is hidden.
 */

const PAUSE_MAX_MILLIS = 10_000;

/** Reasons that another try does not change. */
const FINAL = ['COMPACTED', 'PERMISSION_DENIED', 'INVALID_ARGUMENT', 'LEARNER'];

/** @type {Set<{bounds: any[], next: number, prevKv: boolean, values: boolean, onChange: Function,
 *   onProgress?: Function, onEnd?: Function}>} */
const watchers = new Set();
let connection = new AbortController();
let starting = 0;

/** The revision at which the stream was opened. Changes up to it come from the history. */
let opened = 0;

/**
 * Watches ranges until the returned function is called.
 *
 * @param {({key: any}|{prefix: any}|{start: any, end: any})[]} ranges text or bytes
 * @param {{startRevision?: number, prevKv?: boolean, values?: boolean,
 *   onChange: (change: {revision: number, events: any[], past: boolean}) => void,
 *   onProgress?: (next: number, opened: number) => void,
 *   onEnd?: (problem: Problem) => void}} options onProgress tells the first revision that has not come, and the
 *   last one of the past. onEnd tells why there will be no more changes;
 *   with the code COMPACTED, read the keys again and watch from there
 * @returns {() => void}
 */
export function watch(ranges, {startRevision = 0, prevKv = false, values = true, onChange, onProgress, onEnd}) {
  const watcher = {
    bounds: ranges.map(boundsOf), next: startRevision, prevKv, values, onChange, onProgress, onEnd,
  };
  watchers.add(watcher);
  restart();
  return () => {
    if (watchers.delete(watcher)) restart();
  };
}

function restart() {
  connection.abort();
  clearTimeout(starting);
  starting = setTimeout(connect, 0, 0);
}

async function connect(failures) {
  if (watchers.size === 0 || document.hidden) return;
  connection = new AbortController();
  const {signal} = connection;
  let pause = 1000;
  try {
    const response = await send('api/v1/watch', {method: 'POST', body: request(), signal});
    failures = 0;
    begin(Number(response.headers.get('Metastore-Revision')));
    await readMessages(response, message => signal.aborted || receive(message));
  } catch (problem) {
    if (signal.aborted) return;
    if (FINAL.includes(problem.code)) end(problem);
    pause = Math.min(1000 * 2 ** failures, PAUSE_MAX_MILLIS);
  }
  if (!signal.aborted) starting = setTimeout(connect, pause, failures + 1);
}

function request() {
  const all = [...watchers];
  const {start, end} = cover(all.flatMap(watcher => watcher.bounds));
  const starts = all.map(watcher => watcher.next).filter(next => next > 0);
  return {
    ...toEntry(start, 'start'),
    ...toEntry(end ?? new Uint8Array(), 'end'),
    ...(starts.length && {startRevision: Math.min(...starts)}),
    prevKv: all.some(watcher => watcher.prevKv),
    values: all.some(watcher => watcher.values),
  };
}

/** Watchers without a start begin behind the revision at which the stream was opened. */
function begin(revision) {
  opened = revision;
  for (const watcher of watchers) {
    watcher.next ||= revision + 1;
    watcher.onProgress?.(watcher.next, opened);
  }
}

function receive({event, id, data}) {
  if (event === 'compacted') return;
  if (event === 'revoked') return end(new Problem({code: 'PERMISSION_DENIED', ...data}));
  if (event === 'canceled') return end(new Problem({code: 'CANCELED', detail: data.reason}));
  for (const watcher of [...watchers]) {
    if (data.revision < watcher.next) continue;
    const events = (data.events ?? []).filter(change =>
      watcher.bounds.some(bounds => contains(bounds, fromEntry(change))));
    // Only the last part of a revision has an id.
    if (id) watcher.next = data.revision + 1;
    if (events.length > 0) watcher.onChange({revision: data.revision, events, past: data.revision <= opened});
    if (id) watcher.onProgress?.(watcher.next, opened);
  }
}

/** Ends those whom the problem concerns. Others may start behind the compaction. */
function end(problem) {
  for (const watcher of [...watchers]) {
    const concerned = problem.code !== 'COMPACTED' || watcher.next <= problem.compactRevision;
    if (!concerned) continue;
    watchers.delete(watcher);
    watcher.onEnd?.(problem);
  }
}

document.addEventListener('visibilitychange', restart);
