import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Badge} from '../../parts/controls.js';
import {Facts} from '../../parts/facts.js';
import {Name} from '../../parts/key-name.js';
import {State} from '../../parts/state.js';
import {link} from '../../routes.js';
import {useTenants} from '../tenants/parts.js';
import {summaryOf} from '../tenants/selection.js';

/** @typedef {import('../tenants/selection.js').Tenant} Tenant */

const NAMES_MAX = 6;

/** @param {Tenant[]} tenants @param {string} tone */
const names = (tenants, tone) => html`<span class="marks some-tenants">
  <${Badge} tone=${tone}>${tenants.length}<//>
  ${tenants.slice(0, NAMES_MAX).map(({name}) => html`<a href=${link('tenants', {name})}><${Name} text=${name} /></a>`)}
  ${tenants.length > NAMES_MAX && html`<span class="quiet">${t('tenants.more', {count: tenants.length - NAMES_MAX})}</span>`}
</span>`;

/** Which tenants need attention. Only for root and observers. */
export function TenantSummary() {
  /** @param {{items: Tenant[]}} list */
  const content = ({items}) => {
    const groups = summaryOf(items);
    return groups.length === 0 ? html`<p>${t('tenants.allWell')}</p>`
      : html`<${Facts} rows=${groups.map(({name, tone, tenants}) => [t(`tenants.summary.${name}`), names(tenants, tone)])} />`;
  };
  const all = useTenants();
  return html`<section class="section">
    <header class="section-head">
      <h2>${t('page.tenants')}</h2>
      ${all.data && html`<a href=${link('tenants')}>${t('tenants.all', {count: all.data.items.length})}</a>`}
    </header>
    <${State} of=${all}>${content}<//>
  </section>`;
}
