/** What the frame says about the tenant that the page works in. */
import {html} from '../lib.js';
import {health} from '../api/health.js';
import {useStore} from '../api/store.js';
import {entered, inTenant, tenantStore, useTenant} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {link} from '../routes.js';
import {Button, Heading} from './controls.js';
import {Icon} from './icons.js';
import {Name, nameText} from './key-name.js';
import {rich} from './rich-text.js';
import {escaped} from './unseen.js';

/** Where the administrator gets on leaving a tenant. */
export const outside = () => inTenant('', link('tenants'));

/** In a dialog, which covers the header. */
export function WhichTenant() {
  const name = useTenant();
  if (!name) return null;
  return html`<p class="which-tenant"><${Icon} name="tenants" />
    <span>${rich('tenant.within', {name: html`<strong><${Name} text=${name} /></strong>`})}</span></p>`;
}

/** @returns {string} why no page can work in the tenant, which also names the texts; empty if they can */
export function useObstacle() {
  const {name, ended} = useStore(tenantStore);
  const {problem} = useStore(health);
  if (ended || !name || problem?.code !== 'PERMISSION_DENIED') return ended;
  return entered ? 'denied' : 'closed';
}

/** Stands for every page while there is an obstacle. @param {{obstacle: string}} props */
export function NoTenant({obstacle}) {
  const name = nameText(useTenant());
  return html`<div class="no-tenant" role="alert">
    <${Heading} title=${t(`tenant.${obstacle}`, {name})} note=${t(`tenant.${obstacle}.advice`)} />
    ${obstacle === 'closed' && html`<p>${escaped(health.value.problem?.detail ?? '')}</p>`}
    ${obstacle !== 'closed' && html`<div class="row">
      ${entered && html`<a class="button" href=${outside()}>${t('tenant.leave')}</a>`}
      <${Button} onClick=${() => location.reload()}>${t('tenant.reload')}<//>
    </div>`}
  </div>`;
}

/** Stands in a tenant for a page about the whole cluster. @param {{page: string}} props */
export function NotInTenant({page}) {
  return html`<${Heading} title=${t('tenant.notHere')} note=${t('tenant.notHere.advice')} />
    ${entered && html`<a class="button" href=${inTenant('', link(page))}>${t('tenant.leave')}</a>`}`;
}
