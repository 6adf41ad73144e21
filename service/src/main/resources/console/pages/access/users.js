import {html, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Field, Table} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Name} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {go, link} from '../../routes.js';
import {NewPassword} from './new-password.js';
import {List} from './parts.js';

/** @param {{of: any, params: any, mayChange: boolean}} props */
export function Users({of, params, mayChange}) {
  const [adding, setAdding] = useState(false);
  const columns = [
    {title: t('access.user'), cell: ({name}) => html`
      <a href=${link('access', {user: name})}><${Name} text=${name} /></a>`},
    {title: t('access.roles'), grow: true, cell: ({roles}) => html`<${RoleLinks} roles=${roles} />`},
  ];
  const action = mayChange && html`<${Button} icon="plus" onClick=${() => setAdding(true)}>
    ${t('access.addUser')}<//>`;
  return html`
    <${List} kind="users" of=${of} params=${params} action=${action}
        none=${t('access.noUsers')}>
      ${users => html`<${Table} label=${t('access.users')} rows=${users} columns=${columns}
        rowKey=${user => user.name} />`}
    <//>
    ${adding && html`<${AddUser} onClose=${() => setAdding(false)} />`}`;
}

function RoleLinks({roles}) {
  if (roles.length === 0) return html`<span class="quiet">${t('access.noRoles')}</span>`;
  return html`<span class="role-links">${roles.map(role =>
    html`<a href=${link('access', {role})}><${Name} text=${role} /></a>`)}</span>`;
}

function AddUser({onClose}) {
  const [name, setName] = useState('');
  const [password, setPassword] = useState('');
  const [certificate, setCertificate] = useState(false);
  const add = async () => {
    await post('api/v1/users', {name, password: certificate ? undefined : password});
    go('access', {user: name});
  };
  return html`<${Confirm} title=${t('access.addUser')} action=${t('access.addUser')}
      disabled=${!name || !(certificate || password)} onConfirm=${add} onClose=${onClose}>
    <${Field} label=${t('access.name')} value=${name} onInput=${setName} autofocus />
    ${!certificate && html`<${NewPassword} label=${t('access.password')} twice=${name === 'root'}
      onChange=${setPassword} />`}
    <label class="choice-row">
      <input type="checkbox" checked=${certificate}
        onChange=${event => setCertificate(event.target.checked)} />
      <span>${t('access.certificateOnly')}
        <span class="quiet">${t('access.certificateHint')}</span></span>
    </label>
    <${AsCommand} commands=${{
      ...bothTools('user', 'add', ...(certificate ? ['--no-password'] : []), ...operands(name)),
      // A password would be in the command.
      ...(certificate && {curl: {method: 'POST', path: 'api/v1/users', body: {name}}}),
    }} />
  <//>`;
}
