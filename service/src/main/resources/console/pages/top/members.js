import {html} from '../../lib.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Badge, Notice, Table} from '../../parts/controls.js';
import {Name, memberText} from '../../parts/key-name.js';
import {boundText, millisText} from '../../parts/millis.js';

/**
 * @typedef {{latencyMillis?: number, syncMillis?: number, diskWaitMillis: number, pausedPercent: number,
 *   cpuPercent: number, heapBytes: number, heapBytesMax: number, troubles: string[], cause: string}} Vitals
 * @typedef {{id: string, name: string, state: string, leader?: boolean, load?: {requests: number}, vitals?: Vitals}} Member
 */

/** @param {number} value */
const percent = value => `${number(value)}%`;

/** A disk that hangs finishes no sync. @param {Vitals} vitals */
const isWaiting = ({diskWaitMillis, syncMillis = 0}) => diskWaitMillis > syncMillis;

/** @param {Vitals} vitals */
const syncText = vitals => (isWaiting(vitals) ? `> ${millisText(vitals.diskWaitMillis)}` : boundText(vitals.syncMillis));

/** @param {Vitals} vitals */
const heapText = ({heapBytes, heapBytesMax}) => t('top.heap', {used: bytes(heapBytes), max: bytes(heapBytesMax)});

/**
 * What a member says against itself, in sentences.
 *
 * @param {Member} member
 */
function faultsOf(member) {
  const {vitals} = member;
  if (!vitals) return [];
  const name = memberText(member);
  const facts = {name, percent: percent(vitals.pausedPercent), time: millisText(vitals.diskWaitMillis)};
  const cause = {paused: 'paused', disk: isWaiting(vitals) ? 'waiting' : 'disk'}[vitals.cause];
  return [
    ...(vitals.cause === 'none' ? [] : [t(`top.slow.${cause ?? 'unknown'}`, facts)]),
    ...vitals.troubles.map(trouble => t('overview.trouble', {name, trouble})),
  ];
}

/** @param {{member: Member}} props */
function Who({member}) {
  const {state, leader, vitals} = member;
  return html`<span class="who"><strong><${Name} text=${member.name || member.id} /></strong>
      ${leader && html`<${Badge} tone="accent">${t('overview.leader')}<//>`}
      ${vitals && vitals.cause !== 'none' && html`<${Badge} tone="bad">${t('top.isSlow')}<//>`}
      ${vitals?.cause === 'none' && vitals.troubles.length > 0 && html`<${Badge} tone="bad">${t('overview.sickBadge')}<//>`}
      ${state !== 'counted' && html`<${Badge} tone=${state === 'unreachable' ? 'bad' : 'quiet'}>${t(`top.state.${state}`)}<//>`}</span>
    ${vitals && html`<div class="quiet narrow">${t('top.column.cpu')} ${percent(vitals.cpuPercent)}<br />
      ${t('top.column.heap')} ${bytes(vitals.heapBytes)}</div>`}`;
}

/**
 * How each member was during a measurement. It marks the members that are the cause, and not those that wait for them.
 *
 * @param {{members: Member[]}} props
 */
export function Members({members}) {
  const [fault, ...others] = members.flatMap(faultsOf);
  /** @param {string} name @param {(vitals: Vitals) => string} show @param {boolean} [wide] */
  const column = (name, show, wide) => ({
    title: t(`top.column.${name}`), numeric: true, wide,
    cell: (/** @type {Member} */ {vitals}) =>
      (vitals ? html`<span class=${vitals.cause === name ? 'bad' : ''}>${show(vitals)}</span>` : '–'),
  });
  const columns = [
    {title: t('page.members'), grow: true, cell: (/** @type {Member} */ member) => html`<${Who} member=${member} />`},
    {title: t('top.column.requests'), numeric: true, wide: true,
      cell: (/** @type {Member} */ {load}) => (load ? number(load.requests, load.requests < 10 ? 1 : 0) : '–')},
    column('latency', vitals => boundText(vitals.latencyMillis)),
    column('disk', syncText),
    column('paused', vitals => percent(vitals.pausedPercent)),
    column('cpu', vitals => percent(vitals.cpuPercent), true),
    column('heap', heapText, true),
  ];
  return html`
    ${fault && html`<${Notice} tone="warn" title=${fault}>${others.map(text => html`<p>${text}</p>`)}<//>`}
    <div class="vitals"><${Table} label=${t('page.members')} rows=${members} columns=${columns}
      rowKey=${(/** @type {Member} */ {id}) => id} /></div>`;
}
