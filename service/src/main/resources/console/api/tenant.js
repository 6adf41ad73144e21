/**
 * The tenant that this document works in. It never changes: entering and leaving load a new document, so that nothing
 * which a page remembers can reach another tenant.
 */
import {speakOfTenant} from '../i18n/text.js';
import {Store, useStore} from './store.js';

const named = new URLSearchParams(location.search).get('tenant') ?? '';

/** The tenant that the administrator has entered. Empty in "default", and for a tenant's own users. */
export const entered = named === 'default' ? '' : named;

/** What leads a request there. No name needs the coding, but a mistyped address may have what no header can carry. */
export const TENANT_HEADERS = entered ? {'Metastore-Tenant': encodeURI(entered)} : {};

/**
 * `name` is empty in "default". `id` is the cluster ID of the first status. `ended` tells why this document sends no
 * more requests: 'missing', 'removed', 'replaced' or 'bypassed'.
 */
export const tenantStore = new Store({name: entered, id: '', ended: ''});
if (entered) speakOfTenant();

/** @returns {string} the name of the tenant; empty in "default". A tenant's own users learn it with the first status */
export const useTenant = () => useStore(tenantStore).name;

/**
 * Learns the tenant from the first status, and makes sure that all later ones are of the same.
 *
 * @param {{tenant?: string, cluster: {id: string}}} status
 */
export function recognize({tenant = '', cluster}) {
  const {name, id} = tenantStore.value;
  if (name && tenant !== name) tenantStore.patch({ended: 'bypassed'});
  else if (id && cluster.id !== id) tenantStore.patch({ended: 'replaced'});
  else if (tenant && !id) {
    speakOfTenant();
    tenantStore.patch({name: tenant, id: cluster.id});
  }
}

/** The member knows no such tenant. One that gets the name later is another one. */
export function lose() {
  if (entered) tenantStore.patch({ended: tenantStore.value.id ? 'removed' : 'missing'});
}

/**
 * The address of a page in a tenant.
 *
 * @param {string} tenant empty for "default"
 * @param {string} page from link()
 */
export const inTenant = (tenant, page) => `./${tenant && `?${new URLSearchParams({tenant})}`}${page}`;
