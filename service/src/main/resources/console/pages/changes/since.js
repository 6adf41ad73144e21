import {html} from '../../lib.js';
import {readStatus} from '../../api/health.js';
import {t} from '../../i18n/text.js';
import {revisionOf} from '../../parts/revision-time.js';
import {link} from '../../routes.js';

const PERIODS = ['15m', '1h'];

/**
 * The first revision from a time on. Kubernetes keeps only minutes of history, so what is left of it has to do.
 *
 * @param {string} since a time, such as 15m
 * @returns {Promise<{from: number, cut: boolean}>} cut if compaction has removed the beginning
 */
export async function firstRevision(since) {
  try {
    return {from: await revisionOf(since, 'since'), cut: false};
  } catch (problem) {
    if (!String(problem).includes('has been compacted')) throw problem;
    const {data} = await readStatus(undefined);
    return {from: data.compactRevision + 1, cut: true};
  }
}

/**
 * Where the page begins unless the user has chosen. If that time has no revision, it still shows the changes from now on.
 *
 * @returns {Promise<{from: number, cut: boolean, since?: string}>}
 */
export function usualStart() {
  return firstRevision(PERIODS[0]).then(start => ({...start, since: PERIODS[0]}), () => ({from: 0, cut: false}));
}

/**
 * Leads to what has changed lately.
 *
 * @param {{range: any, since?: string}} props
 */
export function Periods({range, since}) {
  return html`<div class="row periods">${PERIODS.map(period => html`
    <a class="button" href=${link('changes', {...range, since: period})} aria-current=${period === since ? 'true' : undefined}>
      ${t(`changes.last.${period}`)}</a>`)}</div>`;
}
