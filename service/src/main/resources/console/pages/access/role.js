import {html, useState} from '../../lib.js';
import {del} from '../../api/client.js';
import {session} from '../../api/session.js';
import {entered} from '../../api/tenant.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Heading, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Name, nameText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {State, useResource} from '../../parts/state.js';
import {go, link} from '../../routes.js';
import {LIMIT_MAX, list, load, pathOf} from './accounts.js';
import {Back} from './parts.js';
import {RolePermissions} from './role-permissions.js';

/** One role with what it allows. @param {{name: string, mayChange: boolean}} props */
export function RolePage({name, mayChange}) {
  const [deleting, setDeleting] = useState(false);
  const found = useResource(async signal => ({role: await load('roles', name, signal)}));
  const role = found.data?.role;
  const root = name === 'root';
  return html`
    <${Back} />
    <${Heading} title=${html`<${Name} text=${name} />`} note=${t('access.role')}>
      ${role && html`<${AsCommand} commands=${bothTools('role', 'get', ...operands(name))} />`}
      ${role && mayChange && !(root && session.user !== null && !entered) && html`<${Button} kind="danger"
        onClick=${() => setDeleting(true)}>${t('access.deleteRole')}<//>`}
    <//>
    <${State} of=${found}>
      ${() => {
        if (!root && !role) return html`<${Notice} title=${t('access.noRole', {name: nameText(name)})} />`;
        return html`
          ${root
            ? html`<${Notice} title=${t('access.rootRole')} />`
            : html`<${RolePermissions} role=${role} mayChange=${mayChange} reload=${found.reload} />`}
          ${session.all && html`<${UsedBy} role=${name} />`}`;
      }}
    <//>
    ${deleting && html`<${Confirm} title=${t('access.deleteRoleTitle', {name: nameText(name)})} danger
        action=${t('access.deleteRole')} onClose=${() => setDeleting(false)}
        onConfirm=${async () => {
          await del(pathOf('roles', name));
          go('access');
        }}>
      <p>${t('access.deleteRoleHint')}</p>
      <${AsCommand} commands=${{
        ...bothTools('role', 'delete', ...operands(name)),
        curl: {method: 'DELETE', path: pathOf('roles', name)},
      }} />
    <//>`}`;
}

function UsedBy({role}) {
  const users = useResource(signal => list('users', {role, limit: LIMIT_MAX}, signal));
  return html`<section class="section">
    <h2>${t('access.usedBy')}</h2>
    <${State} of=${users} empty=${html`<p class="quiet">${t('access.usedByNobody')}</p>`}>
      ${({items, next}) => html`
        <p class="role-links">${items.map(({name}) =>
          html`<a href=${link('access', {user: name})}><${Name} text=${name} /></a>`)}</p>
        ${next && html`<p class="quiet">${t('access.usedByMore')}</p>`}`}
    <//>
  </section>`;
}
