import {html, useState} from '../../lib.js';
import {del, post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Field, Notice, Select, Table} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {ActionsTitle} from '../../parts/facts.js';
import {Name, nameText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {useResource} from '../../parts/state.js';
import {link} from '../../routes.js';
import {LIMIT_MAX, isSelf, list, pathOf} from './accounts.js';

/** The roles of a user. @param {{user: any, mayChange: boolean, reload: () => void}} props */
export function UserRoles({user, mayChange, reload}) {
  const [granting, setGranting] = useState(false);
  const [revoking, setRevoking] = useState(null);
  const stays = role => role === 'root' && isSelf(user.name);
  const columns = [
    {title: t('access.role'), grow: true, cell: ({role}) => html`
      <a href=${link('access', {role})}><${Name} text=${role} /></a>
      ${role === 'root' && html` <span class="quiet">${t('access.rootRole')}</span>`}`},
    ...(mayChange ? [{title: html`<${ActionsTitle} />`, numeric: true, cell: ({role}) => html`
      <${Button} kind="quiet" disabled=${stays(role)} title=${stays(role) ? t('access.selfStays') : undefined}
        onClick=${() => setRevoking(role)}>${t('access.revokeRole')}<//>`}] : []),
  ];
  return html`
    ${user.roles.length > 0
      ? html`<${Table} label=${t('access.roles')} rows=${user.roles.map(role => ({role}))}
          rowKey=${({role}) => role} columns=${columns} />`
      : html`<p class="quiet">${t('access.noRolesHint')}</p>`}
    ${mayChange && html`<p class="after-table"><${Button} icon="plus" onClick=${() => setGranting(true)}>
      ${t('access.grantRole')}<//></p>`}
    ${granting && html`<${GrantRole} user=${user} onClose=${() => {
      setGranting(false);
      reload();
    }} />`}
    ${revoking && html`<${Confirm}
        title=${t('access.revokeRoleTitle', {user: nameText(user.name), role: nameText(revoking)})}
        action=${t('access.revokeRole')} danger
        onConfirm=${() => del(pathOf('users', user.name, '/roles'), {query: {role: revoking}})}
        onClose=${() => {
          setRevoking(null);
          reload();
        }}>
      <p>${t('access.revokeRoleHint')}</p>
      <${AsCommand} commands=${{
        ...bothTools('user', 'revoke-role', ...operands(user.name, revoking)),
        curl: {method: 'DELETE', path: pathOf('users', user.name, '/roles'), query: {role: revoking}},
      }} />
    <//>`}`;
}

function GrantRole({user, onClose}) {
  const known = useResource(signal => list('roles', {limit: LIMIT_MAX}, signal));
  const names = [...new Set([...(known.data?.items ?? []).map(({name}) => name), 'root'])]
    .filter(role => !user.roles.includes(role));
  const [chosen, setChosen] = useState('');
  // Root is only granted by choice.
  const role = chosen || (!known.data?.next && names.find(name => name !== 'root')) || '';
  const options = names.map(name => ({value: name, text: nameText(name)}));
  return html`<${Confirm} title=${t('access.grantRole')} action=${t('access.grant')}
      disabled=${!known.data || !role} onClose=${onClose}
      onConfirm=${() => post(pathOf('users', user.name, '/roles'), {role})}>
    ${known.data?.next
      ? html`<${Field} label=${t('access.role')} value=${chosen} onInput=${setChosen} autofocus />`
      : html`<${Select} label=${t('access.role')} value=${role} onChange=${setChosen}
        options=${role ? options : [{value: '', text: t('access.chooseRole')}, ...options]} />`}
    ${role === 'root' && html`<${Notice} tone="warn" title=${t('access.rootRoleHint')} />`}
    ${role && html`<${AsCommand} commands=${{
      ...bothTools('user', 'grant-role', ...operands(user.name, role)),
      curl: {method: 'POST', path: pathOf('users', user.name, '/roles'), body: {role}},
    }} />`}
  <//>`;
}
