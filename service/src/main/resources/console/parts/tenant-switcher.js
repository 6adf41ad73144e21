/** Names the tenant that the page works in, and lets the administrator switch to another one. */
import {html, useState} from '../lib.js';
import {get} from '../api/client.js';
import {health} from '../api/health.js';
import {useSession} from '../api/session.js';
import {Store, useStore} from '../api/store.js';
import {entered, inTenant, useTenant} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {link} from '../routes.js';
import {Button, Field} from './controls.js';
import {Dialog} from './dialog.js';
import {Icon} from './icons.js';
import {Name, nameText} from './key-name.js';
import {State, useResource} from './state.js';
import {outside, useObstacle} from './tenant.js';

/** @typedef {{name: string, within?: string, ofCluster?: boolean}} Page */

const DEFAULT = 'default';
const ROWS_MAX = 10;

const switcher = new Store({open: false});
const open = () => switcher.set({open: true});
const close = () => switcher.set({open: false});

/** Whether the page works in "default", and its user may know that the cluster has other tenants. */
function useDefaultAmongOthers() {
  const tenant = useTenant();
  const {observes} = useSession();
  const {status} = useStore(health);
  return !tenant && observes && status?.tenantCounts?.all > 0;
}

/** In the header of every page, unless the cluster has only "default". */
export function CurrentTenant() {
  const inDefault = useDefaultAmongOthers();
  const name = useTenant() || (inDefault ? DEFAULT : '');
  const session = useSession();
  const obstacle = useObstacle();
  if (!name) return null;
  const label = html`<span class="name" title=${t('tenant.named', {name: nameText(name)})}>
    <span class="kind">${t('tenant.title')} </span><strong><${Name} text=${name} /></strong></span>`;
  const maySwitch = session.all && (entered || inDefault) && !obstacle;
  return html`<div class=${`current-tenant ${inDefault ? 'default' : ''}`}>
    ${maySwitch ? html`<button type="button" aria-haspopup="dialog" onClick=${open}>${label}<${Icon} name="down" /></button>` : label}
    ${entered && html`<a href=${outside()} aria-label=${t('tenant.leave')} title=${t('tenant.leave')}>
      <span class="kind">${t('tenant.leaveShort')}</span><${Icon} name="close" /></a>`}
  </div>`;
}

/** Tells on an empty page of "default" that the data may be in another tenant. */
export function OtherTenantsHint() {
  const inDefault = useDefaultAmongOthers();
  const session = useSession();
  if (!inDefault) return null;
  return html`<p class="other-tenants">${t('tenant.onlyDefault')}
    ${session.all && html`<${Button} icon="tenants" onClick=${open}>${t('tenant.switch')}<//>`}</p>`;
}

/** The dialog that the header and the hint open. @param {{page: Page}} props */
export function TenantSwitcher({page}) {
  if (!useStore(switcher).open) return null;
  return html`<${Dialog} title=${t('tenant.switch')} onClose=${close}><${Choices} page=${page} /><//>`;
}

/**
 * The address of the same page in another tenant. It has no parameters, because keys, leases and revisions mean nothing there.
 *
 * @param {string} tenant
 * @param {Page} page
 */
function addressIn(tenant, {name, within = name, ofCluster}) {
  return tenant === DEFAULT ? inTenant('', link(within)) : inTenant(tenant, link(ofCluster ? 'overview' : within));
}

/** The names that contain a text; one that equals it comes first. @param {{name: string}[]} tenants @param {string} text */
function namesWith(tenants, text) {
  return [DEFAULT, ...tenants.map(({name}) => name).sort()]
    .filter(name => name.includes(text))
    .sort((a, b) => Number(b === text) - Number(a === text));
}

/** @param {{page: Page}} props */
function Choices({page}) {
  const [text, setText] = useState('');
  const tenants = useResource(signal => get('api/v1/tenants', {}, {signal, headers: {'Metastore-Tenant': DEFAULT}}));
  const names = tenants.data ? namesWith(tenants.data.items, text.trim().toLowerCase()) : [];
  /** @param {Event} event */
  const enterFirst = event => {
    event.preventDefault();
    if (names.length === 0) return;
    close();
    location.assign(addressIn(names[0], page));
  };
  return html`<form onSubmit=${enterFirst}>
    <${Field} label=${t('tenant.find')} value=${text} onInput=${setText} autofocus />
    <${State} of=${tenants}>${() => html`
      <ul class="tenant-choices">${names.slice(0, ROWS_MAX).map(name => html`<li key=${name}>
        <a href=${addressIn(name, page)} aria-current=${name === (entered || DEFAULT)} onClick=${close}><${Name} text=${name} /></a>
      </li>`)}</ul>
      ${names.length > ROWS_MAX && html`<p class="quiet">${t('tenants.more', {count: names.length - ROWS_MAX})}</p>`}
      ${names.length === 0 && html`<p class="quiet" role="status">${t('tenants.noneFound')}</p>`}`}
    <//>
  </form>`;
}
