import {html, useState} from '../../lib.js';
import {post, put} from '../../api/client.js';
import {loadSession} from '../../api/sign-in.js';
import {entered} from '../../api/tenant.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Field, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {useResource} from '../../parts/state.js';
import {load, pathOf} from './accounts.js';
import {NewPassword} from './new-password.js';

const PATH = 'api/v1/authentication';

/** Turns authentication on and off. @param {{enabled: boolean, reload: () => void}} props */
export function AccessSwitch({enabled, reload}) {
  const [open, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    reload();
  };
  const Dialog = enabled ? Disable : Enable;
  return html`
    <${Button} kind=${enabled ? 'danger' : 'primary'} onClick=${() => setOpen(true)}>
      ${t(enabled ? 'access.disable' : 'access.enable')}<//>
    ${open && html`<${Dialog} onClose=${close} />`}`;
}

/** Etcd demands a user root with the role root. The dialog makes what is missing, and the member checks the password. */
function Enable({onClose}) {
  const [password, setPassword] = useState('');
  const found = useResource(async signal => ({root: await load('users', 'root', signal)}));
  const root = found.data?.root;
  const enable = async () => {
    // A second try finds what the first one has made.
    const user = await load('users', 'root');
    if (!user) await post('api/v1/users', {name: 'root', password});
    if (!user?.roles.includes('root')) await post(pathOf('users', 'root', '/roles'), {role: 'root'});
    await put(PATH, {enabled: true, rootPassword: password || undefined});
    // Asks to sign in, over the page.
    loadSession();
  };
  return html`<${Confirm} title=${t('access.enable')} action=${t('access.enable')}
      disabled=${!found.data || (!root && !password)} onConfirm=${enable} onClose=${onClose}>
    <p>${t('access.enableHint')}</p>
    <${Notice} tone="warn" title=${t('access.enableWarning')} />
    ${root && !entered && html`<${Field} label=${t('access.rootsPassword')} type="password" autofocus
      autocomplete="current-password" value=${password} onInput=${setPassword} hint=${t('access.rootExists')} />`}
    ${found.data && !root && html`<${NewPassword} label=${t('access.rootPassword')} twice autofocus
      onChange=${setPassword} hint=${t('access.rootPasswordHint')} />`}
    <${AsCommand} commands=${{...bothTools('auth', 'enable'),
      curl: {method: 'PUT', path: PATH, body: {enabled: true}}}} />
  <//>`;
}

function Disable({onClose}) {
  const disable = async () => {
    await put(PATH, {enabled: false});
    await loadSession();
  };
  return html`<${Confirm} title=${t('access.disableTitle')} action=${t('access.disable')} danger
      onConfirm=${disable} onClose=${onClose}>
    <${Notice} tone="bad" title=${t('access.disableWarning')}><p>${t('access.disableHint')}</p><//>
    <${AsCommand} commands=${{...bothTools('auth', 'disable'),
      curl: {method: 'PUT', path: PATH, body: {enabled: false}}}} />
  <//>`;
}
