import {html} from '../../lib.js';
import {session} from '../../api/session.js';
import {inTenant} from '../../api/tenant.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Meter, Table} from '../../parts/controls.js';
import {ActionsTitle} from '../../parts/facts.js';
import {Icon} from '../../parts/icons.js';
import {Name} from '../../parts/key-name.js';
import {millisText} from '../../parts/millis.js';
import {link} from '../../routes.js';
import {Marks, backupText, latencyText, rate, usedText} from './parts.js';
import {isHeldBack} from './selection.js';

/** @typedef {import('./selection.js').Tenant} Tenant */

/** @type {Exclude<keyof import('./selection.js').Load, 'backedUp'>[]} each has a limit of the same name */
const LOADS = ['writesPerSecond', 'readsPerSecond', 'watchers', 'connections'];

/** One page of tenants. The title of a column sorts by it. @param {{rows: Tenant[], view: import('../tenants.js').View}} props */
export function TenantTable({rows, view}) {
  /** @param {string} sort @param {(tenant: Tenant) => unknown} cell @param {any} look */
  const column = (sort, cell, look) => {
    const current = sort === (view.sort ?? 'state');
    const order = (sort === 'name') === !view.reverse ? 'ascending' : 'descending';
    const to = link('tenants', {...view, sort, reverse: current && !view.reverse ? 1 : undefined, page: undefined});
    const title = html`<a href=${to}>${t(`tenants.column.${sort}`)}${current && html`<${Icon} name="down" />`}</a>`;
    return {title, cell, sorted: current ? order : undefined, ...look};
  };
  const figure = {numeric: true, wide: true};
  const enter = (/** @type {Tenant} */ {name}) => html`<a href=${inTenant(name, link('overview'))}
    aria-label=${t('tenants.enterNamed', {name})}>${t('tenants.enter')}</a>`;
  const columns = [
    column('name', tenant => html`
      <a href=${link('tenants', {...view, name: tenant.name})}><${Name} text=${tenant.name} /></a>
      <small><${Name} text=${wayOf(tenant)} /></small><div class="narrow"><${Marks} tenant=${tenant} /></div>`, {grow: true}),
    column('state', tenant => html`<${Marks} tenant=${tenant} />`, {wide: true}),
    column('size', ({sizeBytes, limits}) => html`${bytes(sizeBytes)}
      <small>${t('overview.ofQuota', {quota: bytes(limits.quotaBytes)})}</small>`, {numeric: true}),
    column('used', tenant => html`${usedText(tenant)}<${Meter} value=${tenant.sizeBytes} max=${tenant.limits.quotaBytes}
      label=${t('maintenance.quotaOf', {name: tenant.name})} />`, {numeric: true}),
    column('keys', ({keys}) => number(keys), figure),
    ...LOADS.map(name => column(name, ({load, limits}) => html`
      <span class=${load?.[name] ? '' : 'quiet'}>${rate(load?.[name])}</span>
      <small>${t('tenants.limit', {limit: limits[name]})}</small>`, figure)),
    column('latency', tenant => html`${latencyText(tenant)}${isHeldBack(tenant.load) && html`
      <small>${t('tenants.waits', {time: millisText(tenant.load?.waitMillis ?? 0)})}</small>`}`, figure),
    column('backup', backupText, {wide: true}),
    ...(session.all ? [{title: html`<${ActionsTitle} />`, numeric: true, cell: enter}] : []),
  ];
  return html`<div class="tenants"><${Table} label=${t('page.tenants')} rows=${rows} columns=${columns}
    rowKey=${(/** @type {Tenant} */ {name}) => name} /></div>`;
}

/** How its clients reach it. @param {Tenant} tenant */
function wayOf({hosts, authorityNames}) {
  if (hosts.length > 0) return hosts.length > 1 ? `${hosts[0]} +${hosts.length - 1}` : hosts[0];
  return t(authorityNames.length > 0 ? 'tenants.byCertificate' : 'tenants.byAdministrator');
}
