import {html, useLayoutEffect, useMemo, useRef} from '../lib.js';
import {health} from '../api/health.js';
import {useSession} from '../api/session.js';
import {useStore} from '../api/store.js';
import {bytes, sentences, t} from '../i18n/text.js';
import {AsCommand} from '../parts/command.js';
import {Heading, Notice, Select} from '../parts/controls.js';
import {nameText} from '../parts/key-name.js';
import {Empty, State} from '../parts/state.js';
import {escaped} from '../parts/unseen.js';
import {go, link} from '../routes.js';
import {TenantDetails} from './tenants/details.js';
import {rate, useTenants} from './tenants/parts.js';
import {selected, urgency} from './tenants/selection.js';
import {TenantTable} from './tenants/table.js';

/**
 * @typedef {import('./tenants/selection.js').Tenant} Tenant
 * @typedef {{find?: string, only?: string, sort?: string, reverse?: string, page?: string}} View
 */

const PAGE_SIZE = 50;

const HowToAdd = () => html`<${AsCommand} label=${t('tenants.howToAdd')}
  commands=${{metastore: ['tenant', 'add', 'NAME', '--host=HOST', '--root-password-file=FILE', '--quota=256MiB']}} />`;

/** @param {{params: View & {name?: string}}} props `name` is the tenant whose details are open */
export default function Page({params}) {
  const {name, ...view} = params;
  const session = useSession();
  // Only the status tells whether this is a tenant, which must not ask for the others.
  const {status, problem} = useStore(health);
  return html`
    <${Heading} title=${t('page.tenants')} note=${t('tenants.note')} />
    <${State} of=${{data: status ?? undefined, problem: status ? null : problem}}>${() => (session.observes
      ? html`<${Tenants} view=${view} name=${name} />` : html`<${Notice} title=${t('tenants.onlyRoot')} />`)}
    <//>`;
}

/** @param {{view: View, name?: string}} props */
function Tenants({view, name}) {
  const all = useTenants();
  /** @param {{items: Tenant[], missing: string[], warnings?: string[]}} list */
  const content = ({items, missing, warnings = []}) => html`
    ${warnings.map(warning => html`<${Notice} tone="warn" title=${escaped(warning)} />`)}
    ${items.length > 0 ? html`<${List} tenants=${items} missing=${missing} view=${view} />` : html`
      <${Empty} title=${t('tenants.none')}><p class="quiet">${t('tenants.noneHint')}</p><${HowToAdd} /><//>`}
    ${name && html`<${TenantDetails} name=${name} tenant=${items.find(tenant => tenant.name === name)}
      onClose=${() => go('tenants', view)} />`}`;
  return html`<${State} of=${all}>${content}<//>`;
}

/** @param {{tenants: Tenant[], missing: string[], view: View}} props */
function List({tenants, missing, view}) {
  const {find, only, sort, reverse} = view;
  const rows = useMemo(() => selected(tenants, view), [tenants, find, only, sort, reverse]);
  const troubled = useMemo(() => tenants.filter(urgency), [tenants]);
  const alarms = troubled.filter(tenant => tenant.alarms.length > 0).length;
  const last = Math.max(1, Math.ceil(rows.length / PAGE_SIZE));
  const page = Math.min(Math.max(1, Math.floor(Number(view.page)) || 1), last);
  const shown = rows.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE);
  /** @param {View} change */
  const filter = change => go('tenants', {...view, ...change, page: undefined}, {replace: true});
  /** @param {number} to @param {string} text */
  const turn = (to, text) => html`<a href=${link('tenants', {...view, page: to})} onClick=${() => scrollTo(0, 0)}>${text}</a>`;
  return html`
    ${alarms > 0 && html`<${Notice} tone="bad" title=${t('tenants.alarms', {count: alarms})}>
      ${' '}<a href=${link('tenants', {only: 'troubled'})}>${t('tenants.showAlarms')}</a><//>`}
    ${missing.length > 0 && html`<${Notice} tone="warn" title=${t('tenants.incomplete')}>
      ${' '}${t('tenants.missing', {members: missing.map(nameText).join(', ')})}<//>`}
    <div class="tenant-filter">
      <${Find} text=${find ?? ''} onInput=${(/** @type {string} */ text) => filter({find: text || undefined})} />
      <${Select} quiet label=${t('tenants.which')} value=${only ? 'troubled' : ''}
        onChange=${(/** @type {string} */ value) => filter({only: value || undefined})} options=${[
          {value: '', text: t('tenants.all', {count: tenants.length})},
          {value: 'troubled', text: t('tenants.troubled', {count: troubled.length})},
        ]} />
      <${HowToAdd} />
    </div>
    ${rows.length === 0
      ? html`<p role="status">${t('tenants.noneFound')} <a href=${link('tenants')}>${t('top.showAll')}</a></p>`
      : html`<p class="tenant-total">${totalOf(rows, rows.length === tenants.length)}</p><${TenantTable} rows=${shown} view=${view} />`}
    ${last > 1 && html`<p class="pages">
      <span>${t('tenants.page', {page, last})}</span>
      ${page > 1 && turn(page - 1, t('tenants.previous'))}${page < last && turn(page + 1, t('tenants.next'))}
    </p>`}
    ${rows.length > 0 && html`<p class="quiet after-table">${t('tenants.loadHint')}</p>`}`;
}

/** @param {Tenant[]} tenants @param {boolean} all */
function totalOf(tenants, all) {
  /** @param {(tenant: Tenant) => number|undefined} figure */
  const sum = figure => tenants.reduce((total, tenant) => total + (figure(tenant) ?? 0), 0);
  const quotas = sum(({limits}) => limits.quotaBytes);
  const room = health.value.status?.member.quotaBytes ?? 0;
  return sentences(t('tenants.total', {
    count: tenants.length, size: bytes(sum(({sizeBytes}) => sizeBytes)), quota: bytes(quotas),
    writes: rate(sum(({load}) => load?.writesPerSecond)), reads: rate(sum(({load}) => load?.readsPerSecond)),
  }), all && room > 0 && quotas > room && t('tenants.overcommitted', {quota: bytes(room)}));
}

/** @param {{text: string, onInput: (text: string) => void}} props */
function Find({text, onInput}) {
  const field = useRef(/** @type {HTMLInputElement|null} */ (null));
  // The address follows a little later, and must not replace what has been typed since.
  useLayoutEffect(() => {
    if (field.current && field.current !== document.activeElement) field.current.value = text;
  }, [text]);
  return html`<div role="search"><input ref=${field} type="search" aria-label=${t('tenants.find')} placeholder=${t('tenants.find')}
    autocomplete="off" spellcheck=${false} onInput=${() => onInput(field.current?.value ?? '')} /></div>`;
}
