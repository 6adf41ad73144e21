import {html} from '../../lib.js';
import {session} from '../../api/session.js';
import {inTenant} from '../../api/tenant.js';
import {bytes, duration, number, t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Notice, Table} from '../../parts/controls.js';
import {Dialog} from '../../parts/dialog.js';
import {Facts} from '../../parts/facts.js';
import {Name, nameText} from '../../parts/key-name.js';
import {millisText} from '../../parts/millis.js';
import {operands} from '../../parts/operands.js';
import {link} from '../../routes.js';
import {backupText, latencyText, rate, usedText} from './parts.js';
import {isHeldBack, marksOf} from './selection.js';

/**
 * @typedef {import('./selection.js').Tenant} Tenant
 * @typedef {{field: string, flag: string, format?: (value: number) => string, now?: string}} Limit
 */

/**
 * One tenant over the list.
 *
 * @param {{name: string, tenant: Tenant|undefined, onClose: () => void}} props
 */
export function TenantDetails({name, tenant, onClose}) {
  const title = html`<${Name} text=${name} />`;
  if (!tenant) {
    return html`<${Dialog} title=${title} onClose=${onClose}>
      <${Notice} title=${t('tenant.missing', {name: nameText(name)})} />
    <//>`;
  }
  const footer = session.all && html`
    <${AsCommand} label=${t('tenants.howToChange')}
      commands=${{metastore: ['tenant', 'set', `--quota=${tenant.limits.quotaBytes}`, ...operands(name)]}} />
    <${AsCommand} label=${t('tenants.howToRemove')} commands=${{metastore: ['tenant', 'remove', ...operands(name)]}} />
    <a class="button primary" href=${inTenant(name, link('overview'))}>${t('tenants.enter')}</a>`;
  return html`<div class="tenant-details"><${Dialog} title=${title} onClose=${onClose} footer=${footer} wide>
    ${marksOf(tenant).map(({name: mark, tone}) => html`<${Notice} tone=${tone === 'quiet' ? 'info' : tone}
      title=${t(`tenants.about.${mark}`)} />`)}
    <${Ways} tenant=${tenant} />
    <${Limits} tenant=${tenant} />
  <//></div>`;
}

/** @param {string[]} names */
const lines = names => (names.length > 0
  ? names.map(text => html`<div><${Name} text=${text} /></div>`) : html`<span class="quiet">${t('tenants.nothing')}</span>`);

/** How clients reach a tenant, and what they find. @param {{tenant: Tenant}} props */
const Ways = ({tenant}) => html`<${Facts} rows=${[
  [t('tenants.hosts'), lines(tenant.hosts)],
  [t('tenants.authorities'), lines(tenant.authorityNames)],
  [t('tenants.authentication'), t(tenant.authEnabled ? 'tenants.on' : 'tenants.off')],
  [t('tenants.clusterId'), html`<span class="mono">${tenant.clusterId}</span>`],
  [t('overview.keys'), number(tenant.keys)],
  [t('overview.revision'), number(tenant.revision)],
  [t('tenants.column.backup'), backupText(tenant)],
  [t('tenants.lag'), tenant.lagSeconds > 0 ? duration(tenant.lagSeconds) : null],
]} />`;

/**
 * All limits, beside what the tenant uses of them.
 *
 * @param {{tenant: Tenant, local?: boolean}} props `local` if the load is that of one member
 */
export function Limits({tenant, local = false}) {
  const {limits, load} = tenant;
  /** @type {Limit[]} */
  const rows = [
    {field: 'quotaBytes', flag: 'quota', format: bytes, now: `${bytes(tenant.sizeBytes)} (${usedText(tenant)})`},
    {field: 'retentionSeconds', flag: 'retention', format: seconds => (seconds ? duration(seconds) : t('tenants.keepsAll'))},
    {field: 'writesPerSecond', flag: 'writes-per-second', now: rate(load?.writesPerSecond)},
    {field: 'writeBytesPerSecond', flag: 'write-bytes-per-second', format: bytes},
    {field: 'readsPerSecond', flag: 'reads-per-second', now: rate(load?.readsPerSecond)},
    {field: 'readBytesPerSecond', flag: 'read-bytes-per-second', format: bytes},
    {field: 'scanPercent', flag: 'scan-percent', format: percent => `${number(percent)}%`},
    {field: 'watchers', flag: 'watchers', now: rate(load?.watchers)},
    {field: 'connections', flag: 'connections', now: rate(load?.connections)},
    {field: 'leases', flag: 'leases', now: number(tenant.leases)},
    {field: 'keysPerWrite', flag: 'keys-per-write'},
  ];
  /** @type {{title: string, cell: (row: Limit) => unknown, [look: string]: unknown}[]} */
  const columns = [
    {title: t('tenants.limits'), grow: true, cell: ({field}) => t(`tenants.limit.${field}`)},
    {title: t('tenants.flag'), wide: true, cell: ({flag}) => html`<code class="quiet">--${flag}</code>`},
    {title: t('tenants.now'), numeric: true, cell: ({now}) => now},
    {title: t('tenants.most'), numeric: true, cell: ({field, format = number}) => format(limits[field])},
  ];
  return html`<div class="tenant-limits">
    <${Table} label=${t('tenants.limits')} rows=${rows} columns=${columns} />
    ${load && isHeldBack(load) && html`<p class="warn">${t('tenants.held', {
      delays: rate(load.delaysPerSecond), refusals: rate(load.refusalsPerSecond), time: millisText(load.waitMillis)})}</p>`}
    ${Boolean(load?.latencyMillis) && html`<p>${t('tenants.latency', {time: latencyText(tenant)})}</p>`}
    <p class="quiet">${t(local ? 'tenants.localHint' : 'tenants.loadHint')}</p>
  </div>`;
}
