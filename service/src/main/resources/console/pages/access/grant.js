import {html, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {compare, utf8} from '../../parts/bytes.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Field, Notice, Select} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {pathOf, rangeBody} from './accounts.js';
import {PermissionType, RangeName} from './range-name.js';
import {rangeArguments, rangeOf} from './rights.js';

const TYPES = ['read', 'write', 'readwrite'];
const KINDS = ['prefix', 'key', 'range', 'from', 'all'];

/** Lets a role read or write more keys. */
export function GrantPermission({role, held, onClose}) {
  const [chosen, setChosen] = useState('readwrite');
  const [kind, setKind] = useState('prefix');
  const [start, setStart] = useState('');
  const [end, setEnd] = useState('');
  const range = rangeOf(kind, utf8(start), utf8(end));
  // A role has one permission for a range, so a grant would replace it.
  const before = held.find(({key, end: last}) => compare(key, range.key) === 0 && compare(last, range.end) === 0);
  const type = before && before.type !== chosen ? 'readwrite' : chosen;
  const ready = kind === 'all' || (start && (kind !== 'range' || end > start));
  const path = pathOf('roles', role, '/permissions');
  const body = {type, ...rangeBody(range)};
  // A prefix without a separator at its end is a common mistake.
  const wide = kind === 'prefix' && /[\p{L}\p{N}]$/u.test(start);
  return html`<${Confirm} title=${t('access.grantRange')} action=${t('access.grant')}
      disabled=${!ready} onConfirm=${() => post(path, body)} onClose=${onClose}>
    <div class="pair">
      <${Select} label=${t('access.may')} value=${chosen} onChange=${setChosen}
        options=${TYPES.map(value => ({value, text: t(`access.type.${value}`)}))} />
      <${Select} label=${t('access.what')} value=${kind} onChange=${setKind}
        options=${KINDS.map(value => ({value, text: t(`access.kind.${value}`)}))} />
    </div>
    ${kind !== 'all' && html`<${Field} label=${t(`access.start.${kind}`)} value=${start}
      onInput=${setStart} placeholder="/app/" autofocus />`}
    ${kind === 'range' && html`<${Field} label=${t('access.end')} value=${end} onInput=${setEnd} />`}
    ${ready && html`<p><${PermissionType} type=${type} /> <${RangeName} range=${range} /></p>`}
    ${ready && type !== chosen && html`<${Notice} title=${t('access.keepsPermission')} />`}
    ${wide && html`<${Notice} title=${t('access.widePrefix', {other: `${start}2`, folder: `${start}/`})} />`}
    ${ready && html`<${AsCommand} commands=${{
      ...bothTools('role', 'grant-permission', ...rangeArguments(range, role, type)),
      curl: {method: 'POST', path, body},
    }} />`}
  <//>`;
}
