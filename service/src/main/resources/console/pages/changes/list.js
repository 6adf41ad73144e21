import {html, useState} from '../../lib.js';
import {number, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Badge, Button} from '../../parts/controls.js';
import {Difference} from '../../parts/diff-view.js';
import {KeyName} from '../../parts/key-name.js';
import {clockText, timeText, useTime} from '../../parts/revision-time.js';
import {State, useResource} from '../../parts/state.js';
import {link} from '../../routes.js';
import {Undo} from '../keys/undo.js';
import {isKubernetes} from '../key/read-key.js';
import {comparable, readVersion} from '../key/versions.js';

/** More rows appear on request: the newest are on top. */
const ROWS = 100;

/** @param {{rows: import('./change-log.js').Row[], first: number, seen: number}} props the rows have the revisions from `first` to `seen` */
export function ChangeList({rows, first, seen}) {
  const [shown, setShown] = useState(ROWS);
  return html`<ol class="changes" aria-label=${t('page.changes')}>
    ${rows.slice(0, shown).map(row => html`<${Change} key=${row.id} row=${row} first=${first} seen=${seen} />`)}
  </ol>
  ${rows.length > shown && html`<${Button} onClick=${() => setShown(shown + ROWS)}>
    ${t('changes.older', {count: rows.length - shown})}<//>`}`;
}

/** The last change of a key, which shows its difference when it is opened. */
function Change({row: {last, count, deletions}, first, seen}) {
  const {revision, at, event} = last;
  const [open, setOpen] = useState(false);
  const made = useTime(at > 0 ? 0 : revision);
  const time = at || (made ? Date.parse(made) : 0);
  const key = fromEntry(event);
  const kind = event.type === 'delete' ? 'delete' : event.version === 1 ? 'create' : 'put';
  const tone = {delete: 'bad', create: 'good', put: 'quiet'}[kind];
  return html`<li>
    <button type="button" class="change" aria-expanded=${open} onClick=${() => setOpen(!open)}>
      <${Badge} tone=${tone}>${t(`changes.${kind}`)}<//>
      <span class="what"><${KeyName} bytes=${key} />${count > 1 && html`${' '}<span class="quiet count">
        ${t('changes.times', {count})}${deletions > 0 && ` · ${t('changes.deletions', {count: deletions})}`}</span>`}</span>
      <span class="quiet time" title=${time ? timeText(time) : undefined}>${time > 0 && clock(time)}</span>
      <span class="numeric">${number(revision)}</span>
    </button>
    ${open && html`<div class="change-details">
      <${Details} key=${revision} change=${last} keyBytes=${key} />
      <p class="row"><a href=${link('key', {key})}>${t('changes.open')}</a>
        <${Undo} keyBytes=${key} revision=${revision} deletion=${kind === 'delete'} seen=${seen} />
        ${count > 1 && html`<a href=${link('changes', {key, from: first})}>${t('changes.each')}</a>`}</p>
    </div>`}
  </li>`;
}

/** The time of today, or the date of another day. */
const clock = at => clockText(at).split(' ')[0];

function Details({change: {event, revision, bare}, keyBytes}) {
  const after = fromEntry(event, 'value');
  const before = event.prev ? fromEntry(event.prev, 'value') : new Uint8Array();
  const unknown = !event.prev && event.version !== 1;
  return html`
    ${unknown && html`<p class="quiet">${t('parts.noEarlier')}</p>`}
    ${bare || isKubernetes(after) || isKubernetes(before)
      ? html`<${StoredDetails} event=${event} revision=${revision} keyBytes=${keyBytes} />`
      : !(unknown && event.type === 'delete') && html`<${Difference} before=${before} after=${after} />`}`;
}

/** Asks the member for values that the page has not kept, and for those of Kubernetes, which it has to translate. */
function StoredDetails({event, revision, keyBytes}) {
  // The version before may be older than the last compaction.
  const prev = event.prev && {type: 'put', modRevision: revision - 1};
  const versions = useResource(
    signal => Promise.all([prev, event].map(version => readVersion(keyBytes, version, 0, signal))), []);
  return html`<${State} of=${versions}>${([before, after]) =>
    html`<${Difference} ...${comparable(before, after)} />`}<//>`;
}
