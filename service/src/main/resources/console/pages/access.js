import {html, useLayoutEffect} from '../lib.js';
import {get} from '../api/client.js';
import {useSession} from '../api/session.js';
import {t} from '../i18n/text.js';
import {Heading, Notice} from '../parts/controls.js';
import {nameText} from '../parts/key-name.js';
import {Lookup} from '../parts/lookup.js';
import {useResource} from '../parts/state.js';
import {go, link} from '../routes.js';
import {list} from './access/accounts.js';
import {Question} from './access/question.js';
import {RolePage} from './access/role.js';
import {Roles} from './access/roles.js';
import {AccessSwitch} from './access/switch.js';
import {UserPage} from './access/user.js';
import {Users} from './access/users.js';

/**
 * @param {{params: {user?: string, role?: string, find?: string, users?: string, roles?: string}}}
 *   props the user or role that is shown alone, or a part of the names and where both lists begin
 */
export default function Page({params}) {
  const {user, role} = params;
  const session = useSession();
  const mayChange = session.all && !session.readOnly;
  useLayoutEffect(() => document.querySelector('h1')?.focus({preventScroll: true}), [user, role]);
  if (!session.known) return html`<${Heading} title=${t('page.access')} note=${t('access.note')} />`;
  if (user) return html`<${UserPage} key=${user} name=${user} mayChange=${mayChange} />`;
  if (role) return html`<${RolePage} key=${role} name=${role} mayChange=${mayChange} />`;
  return html`<${Lists} key=${session.user} params=${params} mayChange=${mayChange} />`;
}

function Lists({params, mayChange}) {
  const {find: contains} = params;
  const session = useSession();
  const status = useResource(signal => get('api/v1/authentication', {}, {signal}), [session.asking]);
  const users = useResource(signal => list('users', {from: params.users, contains}, signal),
    [params.users, contains]);
  const roles = useResource(signal => list('roles', {from: params.roles, contains}, signal),
    [params.roles, contains]);
  const reload = () => [status, users, roles].forEach(resource => resource.reload());
  const many = contains || params.users || params.roles || users.data?.next || roles.data?.next;
  return html`
    <${Heading} title=${t('page.access')} note=${t('access.note')}>
      ${status.data && mayChange
        && html`<${AccessSwitch} enabled=${status.data.enabled} reload=${reload} />`}
    <//>
    ${!session.all && html`<${Notice} title=${t('access.own')} />`}
    ${session.all && status.data && html`<${Summary} enabled=${status.data.enabled} />`}
    ${users.data?.items.length > 0 && html`<${Question} users=${users.data.items} />`}
    ${many && html`<section class="section">
      <${Lookup} label=${t('access.find')} action=${t('access.show')}
        onFind=${find => go('access', {find})} />
      ${contains && html`<p>${t('access.found', {text: nameText(contains)})}${' '}
        <a href=${link('access')}>${t('access.showAll')}</a></p>`}
    </section>`}
    <${Users} of=${users} params=${params} mayChange=${mayChange} />
    <${Roles} of=${roles} params=${params} mayChange=${mayChange} />`;
}

/** Whether anybody has to sign in at all. */
function Summary({enabled}) {
  return enabled
    ? html`<${Notice} tone="good" title=${t('access.on')}><p>${t('access.onHint')}</p><//>`
    : html`<${Notice} tone="warn" title=${t('access.off')}><p>${t('access.offHint')}</p><//>`;
}
