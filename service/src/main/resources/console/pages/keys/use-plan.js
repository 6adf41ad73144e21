import {useEffect, useMemo, useState} from '../../lib.js';

/** The time without a key press after which a text is taken as complete. */
export const TYPING_MILLIS = 400;

/**
 * Finds what a dialog is about to write. Unlike a resource, a plan is never shown for other inputs than its own, and never
 * renewed behind the user's back.
 *
 * @template T
 * @param {((signal: AbortSignal) => Promise<T>)|null} make null while an input is missing. The signal is aborted when the
 *   plan is no longer shown
 * @param {any[]} inputs
 * @param {number} [pauseMillis] before it begins
 * @returns {{plan?: T, problem?: import('../../api/problem.js').Problem, looking?: boolean, renew: () => void}}
 */
export function usePlan(make, inputs, pauseMillis = 0) {
  const [turn, setTurn] = useState(0);
  const question = useMemo(() => ({}), [...inputs, turn]);
  const [found, setFound] = useState(/** @type {{question: any, answer: any}|null} */ (null));
  useEffect(() => {
    if (!make) return undefined;
    const controller = new AbortController();
    const keep = (/** @type {any} */ answer) => controller.signal.aborted || setFound({question, answer});
    const timer = setTimeout(() => make(controller.signal).then(plan => keep({plan}), problem => keep({problem})), pauseMillis);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [question]);
  return {...found?.question === question ? found.answer : {looking: make !== null}, renew: () => setTurn(turn + 1)};
}
