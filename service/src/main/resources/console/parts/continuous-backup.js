import {html} from '../lib.js';
import {get} from '../api/client.js';
import {duration, language, t} from '../i18n/text.js';
import {CommandLine} from './command.js';
import {Badge, Time} from './controls.js';
import {Facts} from './facts.js';
import {useRefresh} from './refresh.js';
import {State, useResource} from './state.js';
import {escaped} from './unseen.js';

/**
 * @typedef {{location: string, oldest?: string, newest?: string, gaps: number, ready: boolean, readiness: string,
 *   ageSeconds: number, stale: boolean}} Report
 */

/** @param {string|undefined} time */
function point(time) {
  if (!time) return t('continuous.unknown');
  const exact = new Intl.DateTimeFormat(language, {dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23'}).format(new Date(time));
  return html`${exact} <span class="quiet">(<${Time} at=${time} />)</span>`;
}

/** @param {Report} report */
function condition({ready, readiness, stale, ageSeconds}) {
  if (stale) return html`<${Badge} tone="bad">${t('continuous.silent')}<//> ${t('continuous.silentFor', {age: duration(ageSeconds)})}`;
  if (ready) return html`<${Badge} tone="good">${t('continuous.ready')}<//>`;
  return html`<${Badge} tone="bad">${t('continuous.notReady')}<//> ${escaped(readiness)}`;
}

/** @param {{report: Report}} props */
const Backup = ({report}) => html`<${Facts} rows=${[
  [t('continuous.location'), report.location ? escaped(report.location) : t('continuous.ofAdministrator')],
  [t('continuous.state'), condition(report)],
  [t('continuous.oldest'), point(report.oldest)],
  [t('continuous.newest'), point(report.newest)],
  [t('continuous.gaps'), report.gaps > 0 ? t('continuous.gapsHint', {count: report.gaps}) : null],
]} />`;

/**
 * How far back and how recently the cluster can be restored, as the agents have reported it. Only for root and observers.
 *
 * @param {{children?: any}} props what is shown if no agent reports
 */
export function ContinuousBackup({children}) {
  const state = useResource(signal => get('api/v1/recent/backups', {}, {signal}));
  useRefresh(state);
  /** @param {{items: Report[], missing: string[]}} reports */
  const content = ({items, missing}) => html`
    ${items.map(report => html`<${Backup} report=${report} />`)}
    ${items.length === 0 && html`<p>${t('continuous.none')}</p>${children}`}
    ${missing.length > 0 && html`<p class="quiet">${t('continuous.missing', {members: missing.join(', ')})}</p>`}`;
  return html`<section class="section continuous">
    <h2>${t('continuous.title')}</h2>
    <${State} of=${state}>${content}<//>
  </section>`;
}

/**
 * Leads to the backups that have what a compaction has removed. It is empty for users who may not know them.
 *
 * @param {{prefix: string|Uint8Array}} props the prefix as an argument of a command
 */
export function InBackup({prefix}) {
  const state = useResource(signal => get('api/v1/recent/backups', {}, {signal}));
  /** @type {Report[]} */
  const reports = state.data?.items ?? [];
  return reports.map(({location, oldest, newest}) => html`<div class="in-backup">
    <p>${t(location ? 'continuous.undo' : 'continuous.undoByAdministrator')}</p>
    <${Facts} rows=${[[t('continuous.oldest'), point(oldest)], [t('continuous.newest'), point(newest)]]} />
    ${location && html`<${CommandLine} args=${['undo', `--backup=${location}`, '--prefix', prefix]} />`}
  </div>`);
}
