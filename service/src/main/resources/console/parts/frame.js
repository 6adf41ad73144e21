import {html, useEffect, useState} from '../lib.js';
import {health} from '../api/health.js';
import {sessionStore, useSession} from '../api/session.js';
import {signOut} from '../api/sign-in.js';
import {useStore} from '../api/store.js';
import {entered, inTenant, useTenant} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {PAGES, go, link} from '../routes.js';
import {ClusterState} from './cluster-state.js';
import {Button} from './controls.js';
import {HealthBar} from './health-bar.js';
import {Icon} from './icons.js';
import {Name} from './key-name.js';
import {Preferences} from './preferences.js';
import {ShortcutHelp, useShortcuts} from './shortcuts.js';
import {SignIn} from './sign-in.js';
import {StandbyBar} from './standby-bar.js';
import {CurrentTenant, TenantSwitcher} from './tenant-switcher.js';

/** What surrounds every page. @param {{page: any, bare?: boolean, children?: any}} props `bare` says nothing of the state */
export function Frame({page, bare, children}) {
  const [help, setHelp] = useState(false);
  const [menu, setMenu] = useState(false);
  useShortcuts({help: () => setHelp(true), jump});
  useEffect(() => setMenu(false), [page, children]);
  const {label, color} = document.body.dataset;
  return html`
    <a class="skip" href="#content" onClick=${skip}>${t('frame.skip')}</a>
    <header class=${`top ${label ? `labelled ${color}` : ''}`}>
      <${Button} kind="quiet" icon="menu" label=${t('frame.menu')} class="button quiet menu"
        aria-expanded=${menu} onClick=${() => setMenu(!menu)} />
      <a class="brand" href=${link('overview')}><${Logo} /><span>MetaStore</span></a>
      ${label && html`<strong class="label"><${Name} text=${label} /></strong>`}
      <${CurrentTenant} />
      ${!bare && html`<${ClusterState} />`}
      <div class="tools">
        <${User} />
        <${Button} kind="quiet" icon="help" label=${t('shortcuts.title')}
          onClick=${() => setHelp(true)} />
      </div>
    </header>
    <${Navigation} page=${page} open=${menu} />
    <main id="content">
      ${!bare && html`<${HealthBar} /><${StandbyBar} />`}
      ${children}
      <${TenantSwitcher} page=${page} />
    </main>
    ${help && html`<${ShortcutHelp} onClose=${() => setHelp(false)} />`}
    <${SignIn} />`;
}

/** Puts the cursor into the field that leads to something by its name. Without one, that of the keys opens. */
function jump() {
  /** @type {HTMLInputElement} */
  const field = document.querySelector('#content [role="search"] input');
  if (field) {
    field.focus();
    field.select();
  } else go('keys', {jump: true});
}

/** The address belongs to the router, so the link must not change it. */
function skip(event) {
  event.preventDefault();
  document.querySelector('h1')?.focus();
}

function Navigation({page, open}) {
  const current = page.within ?? page.name;
  const tenant = useTenant();
  const {status} = useStore(health);
  // Before the sign-in, the member does not say whether this is a tenant.
  const unknown = useStore(sessionStore).asking && !status;
  const pages = PAGES.filter(({within, ofCluster}) => !within && !(ofCluster && (tenant || unknown)));
  return html`<nav class=${open ? 'open' : ''} aria-label=${t('frame.pages')}>
    ${pages.map(({name}) => html`
      <a key=${name} href=${link(name)} aria-current=${name === current ? 'page' : undefined}>
        <${Icon} name=${name} />${t(`page.${name}`)}
      </a>`)}
    <${Preferences} />
  </nav>`;
}

function Logo() {
  return html`<svg class="logo" viewBox="0 0 20 20" aria-hidden="true">
    <rect width="20" height="20" rx="5" /><path d="M5 6.5h10M5 10h10M5 13.5h6" /></svg>`;
}

/** Who is signed in, or that nobody has to. Nothing before the sign-in. */
function User() {
  const session = useSession();
  if (!session.known) return null;
  if (!session.user) {
    // The administrator's session is that of "default".
    const access = entered ? inTenant('', link('access')) : link('access');
    return session.all && html`<a class="open-access" href=${access}>${t('frame.openAccess')}</a>`;
  }
  return html`<span class="user"><${Name} text=${session.user} /></span>
    <${Button} kind="quiet" onClick=${signOut}>${t('frame.signOut')}<//>`;
}
