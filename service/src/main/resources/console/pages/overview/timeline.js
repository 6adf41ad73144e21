import {html, useState} from '../../lib.js';
import {sentences, t} from '../../i18n/text.js';
import {Button} from '../../parts/controls.js';
import {nameText} from '../../parts/key-name.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {Clock, clockText} from '../../parts/revision-time.js';
import {escaped} from '../../parts/unseen.js';
import {downSince, folded} from './events.js';

/** @typedef {import('../../api/recent.js').ClusterEvent} ClusterEvent */

const ROWS = 6;

/** Kinds that have a text in each language. Others show the line of the log. */
const TRANSLATED = [
  'leader', 'no-leader', 'member-down', 'member-missing', 'member-back', 'alarm', 'alarm-cleared', 'start', 'compaction',
  'backup', 'defragmentation', 'level', 'tenant-added', 'tenant-removed', 'tenant-restored', 'tenant-arrived', 'tenant-left',
  'tenant-full', 'tenant-writable',
];

/** Kinds for which it matters who saw them, because members may disagree or the text names nobody. */
const WITNESSED = ['no-leader', 'member-down', 'member-missing', 'snapshot', 'handover', 'health', 'quota', 'settings', 'log-level'];

/** @type {Record<string, string>} */
const TONES = {info: 'quiet', warn: 'warn', error: 'bad'};

/** @param {ClusterEvent} event */
function textOf({kind, message, facts}) {
  if (!TRANSLATED.includes(kind)) return escaped(message);
  const {since, revision, term} = facts;
  const who = facts.tenant ? t('timeline.namedTenant', {name: facts.tenant}) : t('timeline.someTenant');
  return t(`timeline.event.${kind}`,
    {...facts, who, since: since && clockText(since), revision: Number(revision), term: Number(term), level: facts['cluster-level']});
}

/**
 * What has happened to the cluster.
 *
 * @param {import('../../api/recent.js').Events} props
 */
export function Timeline({items: events = [], missing = [], cut = [], problem}) {
  const [all, setAll] = useState(false);
  const gaps = sentences(
    missing.length > 0 && t('timeline.missing', {names: missing.map(nameText).join(', ')}),
    cut.length > 0 && t('timeline.cut', {kinds: cut.join(', ')}));
  if (events.length === 0 && !gaps && !problem) return null;
  const rows = all ? events.map(event => ({event, earlier: 0})) : folded(events).slice(0, ROWS);
  return html`<section class="section">
    <h2>${t('timeline.title')}</h2>
    ${problem && html`<${ProblemNotice} problem=${problem} />`}
    <ol class="timeline" aria-label=${t('timeline.title')}>${rows.map(({event, earlier}) => html`<li>
      <${Clock} at=${event.time} />
      <i class=${`dot ${TONES[event.level] ?? 'quiet'}`}></i>
      <span>${textOf(event)}${' '}<span class="quiet">${sentences(
        earlier > 0 && t('timeline.earlier', {count: earlier}),
        WITNESSED.includes(event.kind) && t('timeline.seenBy', {names: event.seenBy.map(nameText).join(', ')}))}</span></span>
    </li>`)}</ol>
    ${(all || events.length > rows.length) && html`<${Button} kind="quiet" onClick=${() => setAll(!all)}>
      ${all ? t('timeline.fewer') : t('timeline.all', {count: events.length})}<//>`}
    ${gaps && html`<p class="quiet">${gaps}</p>`}
  </section>`;
}

/**
 * Says since when a member has not responded, if that is known.
 *
 * @param {{events: ClusterEvent[]|undefined, id: string}} props
 */
export function DownSince({events, id}) {
  const since = downSince(events, id);
  return since && html`<div class="quiet member-version">${t('timeline.since', {time: clockText(since)})}</div>`;
}
