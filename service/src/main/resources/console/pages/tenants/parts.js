import {html} from '../../lib.js';
import {get} from '../../api/client.js';
import {number, t} from '../../i18n/text.js';
import {Badge} from '../../parts/controls.js';
import {boundText} from '../../parts/millis.js';
import {useRefresh} from '../../parts/refresh.js';
import {useResource} from '../../parts/state.js';
import {lacksBackup, marksOf, usedPart} from './selection.js';

/** @typedef {import('./selection.js').Tenant} Tenant */

/** The members tell the load of this time. */
const REFRESH_MILLIS = 10_000;

export function useTenants() {
  const all = useResource(signal => get('api/v1/tenants', {}, {signal}));
  useRefresh(all, REFRESH_MILLIS);
  return all;
}

/** @param {Tenant} tenant */
export const latencyText = ({load}) => boundText(load?.latencyMillis || undefined);

/** @param {Tenant} tenant */
export const backupText = tenant => (tenant.load?.backedUp ? t('continuous.ready')
  : lacksBackup(tenant) ? html`<span class="warn">${t('tenants.noBackup')}</span>` : '–');

/** @param {number|undefined} value */
export const rate = value => (value === undefined ? '–' : number(value, value < 10 ? 1 : 0));

/** @param {Tenant} tenant */
export const usedText = tenant => `${number(Math.floor(100 * usedPart(tenant)))}%`;

/** Alarms have the names that commands and alerts use. @param {{tenant: Tenant}} props */
export const Marks = ({tenant}) => html`<span class="marks">${marksOf(tenant).map(({name, tone}) =>
  html`<${Badge} tone=${tone}>${tone === 'bad' ? name : t(`tenants.mark.${name}`)}<//>`)}</span>`;
