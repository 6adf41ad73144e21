import {html} from '../../lib.js';
import {health} from '../../api/health.js';
import {canWrite, useSession} from '../../api/session.js';
import {useStore} from '../../api/store.js';
import {t} from '../../i18n/text.js';
import {base64url, fromEntry, utf8} from '../../parts/bytes.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Badge, Button} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {Empty, State} from '../../parts/state.js';
import {OtherTenantsHint} from '../../parts/tenant-switcher.js';
import {VirtualList} from '../../parts/virtual-list.js';
import {link} from '../../routes.js';
import {Bar} from './bar.js';
import {lastRow, leaveAt} from './last-row.js';
import {addressOf, argument} from './place.js';
import {Row, RowTitles} from './row.js';
import {useLevel} from './use-level.js';

/** One level of keys. @param {{place: import('./place.js').Place}} props */
export function LevelView({place}) {
  const level = useLevel(place);
  return html`
    <${Bar} place=${place} onChange=${level.reload} />
    ${place.prefix.length === 0 && html`<${Readable} />`}
    <${State} of=${level} revisionLink=${revision => addressOf(place, {revision})}>
      ${data => html`<${Entries} place=${place} level=${data} marks=${level.marks}
        reload=${level.reload} />`}
    <//>`;
}

/** Users with few rights begin with what they may read. */
function Readable() {
  const {all, permissions} = useSession();
  const readable = permissions.filter(({type}) => type !== 'write');
  if (all || readable.length === 0) return null;
  return html`<div class="readable" role="navigation" aria-label=${t('keys.readable')}>
    <span class="quiet">${t('keys.readable')}</span>
    ${readable.map(permission => {
      const bytes = fromEntry(permission);
      const many = permission.end !== undefined || permission.end64 !== undefined;
      return html`<a href=${many ? link('keys', {prefix: bytes}) : link('key', {key: bytes})}>
        <${KeyName} bytes=${bytes} /></a>`;
    })}
  </div>`;
}

function Entries({place, level, marks, reload}) {
  if (level.count === 0) return html`<${NoKeys} place=${place} />`;
  const {problem} = useStore(health);
  const newer = marks.revision > level.revision;
  const row = index => {
    const entry = level.at(index);
    const changed = entry && marks.rows.has(base64url(entry.name));
    return html`<${Row} place=${place} entry=${entry} changed=${changed} />`;
  };
  return html`
    <div class="list-status">
      <span>${t(level.complete ? 'keys.entries' : 'keys.entriesSoFar', {count: level.count})}</span>
      <span>${t('keys.atRevision', {revision: level.revision})}</span>
      ${level.restricted && html`<span>${t('keys.restricted')}</span>`}
      ${marks.live && !problem && html`<span class="live">${t('keys.live')}</span>`}
      ${marks.cut && html`<span>${t('keys.unmarked')}</span>`}
      ${newer && !level.complete && html`<${Button} kind="quiet" onClick=${reload}>${t('keys.newer')}<//>`}
      <${AsCommand} commands=${commandsOf(place)} />
    </div>
    <${RowTitles} />
    <${VirtualList} count=${level.count} label=${t('page.keys')} row=${row}
      onShown=${(first, end) => level.show(first, end)} initial=${lastRow()} onOpen=${leaveAt} />
    ${level.problem && html`<${ProblemNotice} problem=${level.problem} retry=${reload} />`}`;
}

function NoKeys({place}) {
  useSession();
  const {prefix, revision} = place;
  const name = argument(Uint8Array.of(...prefix, ...utf8('key')));
  return html`<${Empty} title=${prefix.length ? t('keys.noneHere') : t('keys.none')}>
    ${revision > 0 && html`<p><${Badge}>${t('keys.atRevision', {revision})}<//></p>`}
    ${!revision && canWrite() && html`<p class="quiet">${t('keys.noneHint')}</p>
      <${AsCommand} commands=${bothTools('put', ...operands(name, 'value'))} />`}
    <${OtherTenantsHint} />
  <//>`;
}

function commandsOf({prefix, delimiter, revision}) {
  const shown = argument(prefix);
  const at = revision ? [`--rev=${revision}`] : [];
  return {
    ...(!revision && delimiter === '/' && {metastore: ['ls', '-l', ...operands(shown)]}),
    etcdctl: ['get', '--prefix', '--keys-only', ...at, ...operands(shown)],
    curl: {path: 'kv', query: {prefix: shown, delimiter, revision: revision || undefined}},
  };
}
