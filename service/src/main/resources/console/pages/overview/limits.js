import {html} from '../../lib.js';
import {get} from '../../api/client.js';
import {entered} from '../../api/tenant.js';
import {t} from '../../i18n/text.js';
import {useRefresh} from '../../parts/refresh.js';
import {State, useResource} from '../../parts/state.js';
import {Limits} from '../tenants/details.js';

/** @typedef {import('../tenants/selection.js').Tenant} Tenant */

/** The load and the limits of the tenant that the page works in. @param {{own: Tenant}} props as its status has them */
export const TenantLimits = ({own}) => html`<section class="section">
  <h2>${t('tenants.loadAndLimits')}</h2>
  ${entered ? html`<${OfAllMembers} own=${own} />` : html`<${Limits} tenant=${own} local />`}
</section>`;

/** @param {{own: Tenant}} props */
function OfAllMembers({own}) {
  const found = useResource(signal => get(`api/v1/tenants/${encodeURIComponent(entered)}`, {}, {signal}));
  useRefresh(found);
  // A tenant's own users can name it in the address, too.
  if (found.problem?.code === 'PERMISSION_DENIED') return html`<${Limits} tenant=${own} local />`;
  return html`<${State} of=${found}>${(/** @type {{tenant: Tenant}} */ {tenant}) => html`<${Limits} tenant=${tenant} />`}<//>`;
}
