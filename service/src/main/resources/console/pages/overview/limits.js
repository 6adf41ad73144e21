import {html} from '../../lib.js';
import {get} from '../../api/client.js';
import {entered} from '../../api/tenant.js';
import {t} from '../../i18n/text.js';
import {useRefresh} from '../../parts/refresh.js';
import {State, useResource} from '../../parts/state.js';
import {Limits} from '../tenants/details.js';

/** The load and the limits of the tenant that the administrator has entered. */
export function EnteredLimits() {
  const found = useResource(signal => get(`api/v1/tenants/${encodeURIComponent(entered)}`, {}, {signal}));
  useRefresh(found);
  // A tenant's own users can name it in the address, too.
  if (found.problem?.code === 'PERMISSION_DENIED') return null;
  return html`<section class="section">
    <h2>${t('tenants.loadAndLimits')}</h2>
    <${State} of=${found}>${(/** @type {{tenant: object}} */ {tenant}) => html`<${Limits} tenant=${tenant} />`}<//>
  </section>`;
}
