import {html, useState} from '../lib.js';
import {sessionStore} from '../api/session.js';
import {notEnded, signIn} from '../api/sign-in.js';
import {useStore} from '../api/store.js';
import {entered} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {Button, Field, Notice} from './controls.js';
import {Dialog} from './dialog.js';

const LOOPBACK = /^(localhost|127\..*|\[::1\])$/;
const isReadable = location.protocol === 'http:' && !LOOPBACK.test(location.hostname);

/** Hides the page while a session is missing. Nothing typed there is lost if the same user signs in again. */
export function SignIn() {
  const {asking, user} = useStore(sessionStore);
  return asking && html`<${Form} known=${user} />`;
}

function Form({known}) {
  const [name, setName] = useState(known ?? '');
  const [password, setPassword] = useState('');
  const [problem, setProblem] = useState(null);
  const [busy, setBusy] = useState(false);
  const submit = async event => {
    event.preventDefault();
    setBusy(true);
    try {
      await signIn(name, password);
    } catch (failure) {
      setProblem(failure);
      setBusy(false);
    }
  };
  return html`<${Dialog} title=${known ? t('signIn.again') : t('signIn.title')}>
    <form class="sign-in" onSubmit=${submit}>
      ${known && html`<p>${t('signIn.ended')}</p>`}
      ${notEnded && !known && html`<${Notice} tone="warn" title=${t('signIn.notEnded')} />`}
      ${entered && html`<p>${t('signIn.administrator', {name: entered})}</p>`}
      <${Field} label=${t('signIn.name')} value=${name} onInput=${setName} required
        name="username" autocomplete="username" autofocus=${!known} />
      <${Field} label=${t('signIn.password')} value=${password} onInput=${setPassword}
        type="password" name="password" autocomplete="current-password" autofocus=${!!known} />
      ${isReadable && html`<${Notice} tone="warn" title=${t('signIn.readable')} />`}
      ${problem && html`<${Notice} tone="bad" title=${reason(problem)} />`}
      <${Button} type="submit" kind="primary" disabled=${busy}>${t('signIn.action')}<//>
    </form>
  <//>`;
}

/** Never says whether the name or the password was wrong. */
function reason(problem) {
  if (problem.code === 'UNREACHABLE') return t('problem.UNREACHABLE');
  if (problem.code === 'TOO_MANY_REQUESTS') return t('signIn.slow');
  return ['UNAUTHENTICATED', 'INVALID_ARGUMENT'].includes(problem.code)
    ? t('signIn.wrong') : problem.detail;
}
