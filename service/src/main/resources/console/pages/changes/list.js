import {html, useState} from '../../lib.js';
import {language, number, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Badge, Button} from '../../parts/controls.js';
import {Difference} from '../../parts/diff-view.js';
import {KeyName} from '../../parts/key-name.js';
import {timeText, useTime} from '../../parts/revision-time.js';
import {State, useResource} from '../../parts/state.js';
import {link} from '../../routes.js';
import {isKubernetes} from '../key/read-key.js';
import {comparable, readVersion} from '../key/versions.js';

/** More rows appear on request: the newest are on top. */
const ROWS = 100;

/** @param {{changes: {id: number, revision: number, at: number, event: object}[]}} props */
export function ChangeList({changes}) {
  const [rows, setRows] = useState(ROWS);
  return html`<ol class="changes" aria-label=${t('page.changes')}>
    ${changes.slice(0, rows).map(change => html`<${Change} key=${change.id} ...${change} />`)}
  </ol>
  ${changes.length > rows && html`<${Button} onClick=${() => setRows(rows + ROWS)}>
    ${t('changes.older')}<//>`}`;
}

/** A change that shows its difference when it is opened. */
function Change({revision, at, event}) {
  const [open, setOpen] = useState(false);
  const made = useTime(at > 0 ? 0 : revision);
  const time = at || (made ? Date.parse(made) : 0);
  const key = fromEntry(event);
  const kind = event.type === 'delete' ? 'delete' : event.version === 1 ? 'create' : 'put';
  const tone = {delete: 'bad', create: 'good', put: 'quiet'}[kind];
  return html`<li>
    <button type="button" class="change" aria-expanded=${open} onClick=${() => setOpen(!open)}>
      <${Badge} tone=${tone}>${t(`changes.${kind}`)}<//>
      <${KeyName} bytes=${key} />
      <span class="quiet time" title=${time ? timeText(time) : undefined}>${time > 0 && clock(time)}</span>
      <span class="numeric">${number(revision)}</span>
    </button>
    ${open && html`<div class="change-details">
      <${Details} event=${event} keyBytes=${key} />
      <a href=${link('key', {key})}>${t('changes.open')}</a>
    </div>`}
  </li>`;
}

/** The time of today, or the date of another day. */
const clock = at => new Intl.DateTimeFormat(language,
  new Date(at).toDateString() === new Date().toDateString() ? {timeStyle: 'medium'} : {dateStyle: 'medium'}).format(at);

function Details({event, keyBytes}) {
  const after = fromEntry(event, 'value');
  const before = event.prev ? fromEntry(event.prev, 'value') : new Uint8Array();
  if (isKubernetes(after) || isKubernetes(before)) {
    return html`<${KubernetesDetails} event=${event} keyBytes=${keyBytes} />`;
  }
  return html`<${Difference} before=${before} after=${after} />`;
}

/** Values of Kubernetes are readable only after the member has translated them. */
function KubernetesDetails({event, keyBytes}) {
  const versions = useResource(signal => Promise.all([event.prev && {...event.prev, type: 'put'}, event]
    .map(version => readVersion(keyBytes, version, 0, signal))), []);
  return html`<${State} of=${versions}>${([before, after]) =>
    html`<${Difference} ...${comparable(before, after)} />`}<//>`;
}
