import {html, useState} from '../../lib.js';
import {del, put} from '../../api/client.js';
import {session} from '../../api/session.js';
import {entered} from '../../api/tenant.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Heading, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Name, nameText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {State, useResource} from '../../parts/state.js';
import {go} from '../../routes.js';
import {isSelf, load, pathOf} from './accounts.js';
import {NewPassword} from './new-password.js';
import {Back} from './parts.js';
import {UserRoles} from './user-roles.js';

/** One user with its roles. @param {{name: string, mayChange: boolean}} props */
export function UserPage({name, mayChange}) {
  const [open, setOpen] = useState(null);
  const found = useResource(async signal => ({user: await load('users', name, signal)}));
  const close = () => {
    setOpen(null);
    found.reload();
  };
  const user = found.data?.user;
  // The administrator's session does not tell whether the tenant has authentication.
  const root = name === 'root' && session.user !== null && !entered;
  const stays = (root && t('access.rootStays')) || (isSelf(name) && t('access.selfStays'));
  return html`
    <${Back} />
    <${Heading} title=${html`<${Name} text=${name} />`} note=${t('access.user')}>
      ${user && html`<${AsCommand} commands=${bothTools('user', 'get', '--detail', ...operands(name))} />`}
      ${user && mayChange && html`
        <${Button} onClick=${() => setOpen('password')}>${t('access.changePassword')}<//>
        <${Button} kind="danger" disabled=${Boolean(stays)} onClick=${() => setOpen('delete')}
          title=${stays || undefined}>${t('access.deleteUser')}<//>`}
    <//>
    <${State} of=${found}>
      ${() => (user
        ? html`<${UserRoles} user=${user} mayChange=${mayChange} reload=${found.reload} />`
        : html`<${Notice} title=${t('access.noUser', {name: nameText(name)})} />`)}
    <//>
    ${open === 'password' && html`<${Password} name=${name} onClose=${close} />`}
    ${open === 'delete' && html`<${Confirm} title=${t('access.deleteUserTitle', {name: nameText(name)})} danger
        action=${t('access.deleteUser')} onClose=${() => setOpen(null)}
        onConfirm=${async () => {
          await del(pathOf('users', name));
          go('access');
        }}>
      <p>${t('access.deleteUserHint')}</p>
      <${AsCommand} commands=${{
        ...bothTools('user', 'delete', ...operands(name)),
        curl: {method: 'DELETE', path: pathOf('users', name)},
      }} />
    <//>`}`;
}

function Password({name, onClose}) {
  const [password, setPassword] = useState('');
  return html`<${Confirm} title=${t('access.changePassword')} action=${t('access.changePassword')}
      disabled=${!password} onConfirm=${() => put(pathOf('users', name, '/password'), {password})}
      onClose=${onClose}>
    <p>${t('access.passwordHint', {name: nameText(name)})}</p>
    <${NewPassword} label=${t('access.newPassword')} twice=${name === 'root' || isSelf(name)}
      onChange=${setPassword} autofocus />
    <${AsCommand} commands=${bothTools('user', 'passwd', ...operands(name))} />
  <//>`;
}
