import {html, useState} from '../../lib.js';
import {del} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Table} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {ActionsTitle} from '../../parts/facts.js';
import {pathOf, rangeFields} from './accounts.js';
import {GrantPermission} from './grant.js';
import {PermissionType, RangeName} from './range-name.js';
import {rangeArguments} from './rights.js';

/** What a role allows. @param {{role: any, mayChange: boolean, reload: () => void}} props */
export function RolePermissions({role, mayChange, reload}) {
  const [granting, setGranting] = useState(false);
  const [revoking, setRevoking] = useState(null);
  const columns = [
    {title: t('access.may'), cell: ({type}) => html`<${PermissionType} type=${type} />`},
    {title: t('access.keys'), grow: true, cell: range => html`<${RangeName} range=${range} />`},
    ...(mayChange ? [{title: html`<${ActionsTitle} />`, numeric: true, cell: range => html`
      <${Button} kind="quiet" onClick=${() => setRevoking(range)}>${t('access.revoke')}<//>`}] : []),
  ];
  return html`
    ${role.permissions.length > 0
      ? html`<${Table} label=${t('access.permissions')} rows=${role.permissions}
          rowKey=${({key, end}) => `${key}-${end}`} columns=${columns} />`
      : html`<p class="quiet">${t('access.noPermissions')}</p>`}
    ${mayChange && html`<p class="after-table"><${Button} icon="plus" onClick=${() => setGranting(true)}>
      ${t('access.grantRange')}<//></p>`}
    ${granting && html`<${GrantPermission} role=${role.name} held=${role.permissions} onClose=${() => {
      setGranting(false);
      reload();
    }} />`}
    ${revoking && html`<${Confirm} title=${t('access.revokeTitle')} action=${t('access.revoke')}
        danger
        onConfirm=${() => del(pathOf('roles', role.name, '/permissions'), {query: rangeFields(revoking)})}
        onClose=${() => {
          setRevoking(null);
          reload();
        }}>
      <p><${PermissionType} type=${revoking.type} /> <${RangeName} range=${revoking} /></p>
      <p class="quiet">${t('access.revokeHint')}</p>
      <${AsCommand} commands=${{
        ...bothTools('role', 'revoke-permission', ...rangeArguments(revoking, role.name)),
        curl: {method: 'DELETE', path: pathOf('roles', role.name, '/permissions'), query: rangeFields(revoking)},
      }} />
    <//>`}`;
}
