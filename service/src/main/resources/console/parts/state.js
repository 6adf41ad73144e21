import {html, useCallback, useEffect, useReducer, useState} from '../lib.js';
import {t} from '../i18n/text.js';
import {Notice, Time} from './controls.js';
import {ProblemNotice} from './problem-notice.js';

/** Problems that may end by themselves. */
const PASSING = [
  'UNREACHABLE', 'NO_LEADER', 'NEEDS_LEADER', 'TIMEOUT', 'DRAINING', 'RECOVERING', 'STUCK', 'TOO_MANY_REQUESTS',
];
const PAUSE_MAX_MILLIS = 15_000;

/** @type {Set<() => void>} loads one thing that the page shows */
const shown = new Set();

/** @type {Set<() => void>} loads one thing that the page does not have yet */
const missing = new Set();

/** Loads what is missing at once, because the reason may be gone. */
export const retry = () => missing.forEach(reload => reload());

/** Loads everything again that the page shows, such as after a change that may have happened. */
export const look = () => shown.forEach(reload => reload());

/**
 * Loads what a page shows, and again whenever one of `deps` changes. The old content stays until
 * the new one is there. Problems that may pass are tried again after a growing pause.
 *
 * `load` may return the answer of get() as it is: `data` is then its data, `revision` its revision.
 *
 * @param {(signal: AbortSignal) => Promise<any>} load
 * @returns {{data: any, revision: number, problem: import('../api/problem.js').Problem|null, loading: boolean, stale: boolean,
 *   at: number, reload: () => void}} stale content is from `at`, because loading has failed since
 */
export function useResource(load, deps = []) {
  const [state, setState] = useState(
    {data: undefined, revision: 0, problem: null, loading: true, stale: false, at: 0});
  const [turn, next] = useReducer(count => count + 1, 0);
  const reload = useCallback(() => next(null), []);
  useEffect(() => {
    const controller = new AbortController();
    const {signal} = controller;
    let timer = 0;
    const run = async failures => {
      setState(before => ({...before, loading: true}));
      try {
        const answer = await load(signal);
        const {data, revision} =
          answer?.headers instanceof Headers ? answer : {data: answer, revision: 0};
        if (signal.aborted) return;
        missing.delete(reload);
        setState({data, revision, problem: null, loading: false, stale: false, at: Date.now()});
      } catch (problem) {
        if (signal.aborted) return;
        setState(before =>
          ({...before, problem, loading: false, stale: before.data !== undefined}));
        if (!PASSING.includes(problem.code)) return;
        timer = setTimeout(run, Math.min(1000 * 2 ** failures, PAUSE_MAX_MILLIS), failures + 1);
      }
    };
    missing.add(reload);
    run(0);
    return () => {
      missing.delete(reload);
      controller.abort();
      clearTimeout(timer);
    };
  }, [...deps, turn]);
  useEffect(() => {
    shown.add(reload);
    return () => shown.delete(reload);
  }, []);
  return {...state, reload};
}

const isEmpty = data =>
  Array.isArray(data) ? data.length === 0
    : Array.isArray(data?.items) && data.items.length === 0 && !data.folders?.length;

/**
 * Shows a resource in whichever state it is.
 *
 * @param {{of: any, empty?: any, revisionLink?: (revision: number) => string,
 *   children: (data: any) => any}} props `empty` is shown when there is nothing in the data
 */
export function State({of, empty, revisionLink, children}) {
  const {data, problem, stale, at} = of;
  const problemNotice = problem
    && html`<${ProblemNotice} problem=${problem} retry=${of.reload} revisionLink=${revisionLink} />`;
  if (data === undefined) return problemNotice ?? html`<${Skeleton} />`;
  const content = empty && isEmpty(data) ? empty : children(data);
  if (!stale) return content;
  return html`
    ${problemNotice}
    <p class="quiet">${t('parts.staleSince')} <${Time} at=${at} /></p>
    <div class="stale">${content}</div>`;
}

/** Lines in the shape of what comes. The style sheet keeps them hidden for a moment. */
function Skeleton() {
  return html`<div class="skeleton" role="status" aria-label=${t('parts.loading')}>
    <i></i><i></i><i></i><i></i>
  </div>`;
}

/**
 * What would be here, and how to make one.
 *
 * @param {{title: string, action?: any, children?: any}} props
 */
export function Empty({title, action, children}) {
  return html`<div class="empty"><h2>${title}</h2>${children}${action}</div>`;
}

export {Notice};
