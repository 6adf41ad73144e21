import {html, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Field, Table} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Name} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {go, link} from '../../routes.js';
import {List} from './parts.js';
import {PermissionType, RangeName} from './range-name.js';

const SHOWN_MAX = 3;

/** @param {{of: any, params: any, mayChange: boolean}} props */
export function Roles({of, params, mayChange}) {
  const [adding, setAdding] = useState(false);
  const columns = [
    {title: t('access.role'), cell: ({name}) => html`
      <a href=${link('access', {role: name})}><${Name} text=${name} /></a>`},
    {title: t('access.permissions'), grow: true, cell: role => html`<${Permissions} role=${role} />`},
  ];
  const action = mayChange && html`<${Button} icon="plus" onClick=${() => setAdding(true)}>
    ${t('access.addRole')}<//>`;
  return html`
    <${List} kind="roles" of=${of} params=${params} action=${action}
        none=${t('access.noneRoles')}>
      ${roles => html`<${Table} label=${t('access.roles')} rows=${roles} columns=${columns}
        rowKey=${role => role.name} />`}
    <//>
    ${adding && html`<${AddRole} onClose=${() => setAdding(false)} />`}`;
}

function Permissions({role: {name, permissions}}) {
  if (name === 'root') return t('access.rootRole');
  if (permissions.length === 0) return html`<span class="quiet">${t('access.noPermissions')}</span>`;
  return html`<ul class="permissions">
    ${permissions.slice(0, SHOWN_MAX).map(permission => html`<li>
      <${PermissionType} type=${permission.type} /> <${RangeName} range=${permission} /></li>`)}
    ${permissions.length > SHOWN_MAX && html`<li class="quiet">
      ${t('access.others', {count: permissions.length - SHOWN_MAX})}</li>`}
  </ul>`;
}

function AddRole({onClose}) {
  const [name, setName] = useState('');
  const add = async () => {
    await post('api/v1/roles', {name});
    go('access', {role: name});
  };
  return html`<${Confirm} title=${t('access.addRole')} action=${t('access.addRole')}
      disabled=${!name} onConfirm=${add} onClose=${onClose}>
    <${Field} label=${t('access.name')} value=${name} onInput=${setName} autofocus
      hint=${t('access.addRoleHint')} />
    <${AsCommand} commands=${{
      ...bothTools('role', 'add', ...operands(name)),
      curl: {method: 'POST', path: 'api/v1/roles', body: {name}},
    }} />
  <//>`;
}
