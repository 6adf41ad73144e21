import {html, useEffect, useState} from '../../lib.js';
import {bytes, number, t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Badge, Button} from '../../parts/controls.js';
import {operands} from '../../parts/operands.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {timeText} from '../../parts/revision-time.js';
import {useShortcuts} from '../../parts/shortcuts.js';
import {Empty, State} from '../../parts/state.js';
import {argument} from '../keys/place.js';
import {Version} from './version.js';
import {useVersions} from './versions.js';

/** All versions of a key that compaction has left, with what each has changed. */
export function History({entry, onChange}) {
  const {first, items, more, problem} = useVersions(entry);
  const [chosen, choose] = useState(0);
  const at = Math.max(0, items.findIndex(item => item.modRevision === chosen));
  const step = by => () => items[at + by] && choose(items[at + by].modRevision);
  useShortcuts({next: step(1), previous: step(-1)});
  // A version is shown as its difference from the one before.
  const lacking = Boolean(more) && at === items.length - 1;
  useEffect(() => {
    if (lacking) more();
  }, [lacking, items.length]);
  const name = argument(entry.key);
  const empty = html`<${Empty} title=${t('key.noHistory')}><p class="quiet">${t('key.noHistoryHint')}</p><//>`;
  return html`<${State} of=${first} empty=${empty}>${({compactRevision, revision}) => html`
    <div class="history">
      <div>
        <ol class="versions" aria-label=${t('key.history')}>
          ${items.map((item, index) => html`<li key=${item.modRevision}>
            <${VersionButton} item=${item} current=${index === at} newest=${index === 0}
              onClick=${() => choose(item.modRevision)} /></li>`)}
        </ol>
        ${problem && html`<${ProblemNotice} problem=${problem} />`}
        ${more && html`<${Button} onClick=${more}>${t('key.older')}<//>`}
        ${!more && compactRevision > 0 && html`<p class="quiet">
          ${t('key.compacted', {revision: compactRevision})}</p>`}
        <${AsCommand} commands=${{
          metastore: ['history', ...operands(name)], curl: {path: 'api/v1/history/', query: {key: name}},
        }} />
      </div>
      <${Version} key=${`${items[at].modRevision} ${items[at + 1]?.modRevision}`} entry=${entry} version=${items[at]}
        before=${items[at + 1]} newest=${at === 0} seen=${revision} compactRevision=${compactRevision}
        onChange=${onChange} />
    </div>`}<//>`;
}

function VersionButton({item, current, newest, onClick}) {
  const {type, modRevision, version, valueBytes, time} = item;
  return html`<button type="button" aria-current=${current ? 'true' : undefined} onClick=${onClick}>
    <strong>${number(modRevision)}</strong>
    ${type === 'delete'
      ? html`<${Badge} tone="bad">${t('key.deletion')}<//>`
      : html`<span class="quiet">${t('key.versionNumber', {version})}</span>`}
    ${newest && type === 'put' && html`<${Badge} tone="accent">${t('key.current')}<//>`}
    <span class="numeric quiet">${type === 'put' && bytes(valueBytes)}</span>
    <span class="quiet time">${time ? timeText(time) : t('key.noTime')}</span>
  </button>`;
}
