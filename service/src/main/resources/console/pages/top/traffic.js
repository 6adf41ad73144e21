import {html, useEffect, useRef, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {useTenant} from '../../api/tenant.js';
import {bytes, number, sentences, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Badge, Button, Meter, Notice, Select, Table} from '../../parts/controls.js';
import {KeyName, Name, memberText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {Empty, State, useResource} from '../../parts/state.js';
import {go, link} from '../../routes.js';
import {argument} from '../keys/place.js';
import {Members} from './members.js';
import {More} from './more.js';

/**
 * @typedef {import('../top.js').View} View
 * @typedef {{requests: number, writes: number, bytes: number, events: number}} Load
 * @typedef {{user: string, address: string, api?: string, load: Load}} Client
 * @typedef {{range?: boolean, tenant?: string, load: Load}} Keys a key or a prefix
 * @typedef {{seconds: number, approximate: boolean, total: Load, members: import('./members.js').Member[],
 *   clients: Client[], connections: Client[], prefixes: Keys[], keys: Keys[], cut?: string[], agentPolls?: number}} Top
 * @typedef {{name: unknown, load: Load, nested?: boolean}} Row
 */

const ORDERS = ['share', 'requests', 'writes', 'bytes', 'events'];
const SECONDS = ['3', '10', '60'];

/**
 * Measures again and again while somebody looks.
 *
 * @param {View} view
 * @param {string} seconds
 * @param {boolean} paused
 */
function useMeasurements({prefix, client, sort, limit}, seconds, paused) {
  // Nobody wants to wait for the first figures.
  const first = useRef(seconds === SECONDS[0]);
  const top = useResource(signal => {
    const interval = `${first.current ? 1 : seconds}s`;
    first.current = false;
    return get('api/v1/top', {interval, prefix, client, sort, limit},
      {signal, timeoutMillis: (Number(seconds) + 20) * 1000});
  });
  useEffect(() => {
    if (paused || top.loading || top.problem) return undefined;
    const timer = setInterval(() => document.hidden || top.reload(), 200);
    return () => clearInterval(timer);
  }, [paused, top.loading, top.problem]);
  // The measurement that was under way at the pause must not replace what the user reads.
  const shown = useRef(top);
  if (!paused) shown.current = top;
  return shown.current;
}

/**
 * The busiest clients, keys and prefixes of the cluster.
 *
 * @param {{view: View}} props
 */
export function Traffic({view}) {
  const {prefix, client, sort, limit} = view;
  const seconds = SECONDS.find(known => known === view.interval) ?? SECONDS[0];
  const [paused, setPaused] = useState(false);
  const top = useMeasurements(view, seconds, paused);
  /** @param {string} name */
  const choose = name => (/** @type {string} */ value) => go('top', {...view, [name]: value}, {replace: true});
  const shown = prefix?.length ? argument(prefix) : undefined;
  const interval = `${seconds}s`;
  return html`
    <div class="list-status top-status">
      <${Select} quiet label=${t('top.order')} value=${sort ?? ORDERS[0]} onChange=${choose('sort')}
        options=${ORDERS.map(value => ({value, text: t(`top.by.${value}`)}))} />
      <${Select} quiet label=${t('top.interval')} value=${seconds} onChange=${choose('interval')}
        options=${SECONDS.map(value => ({value, text: t('top.every', {seconds: value})}))} />
      <${Button} icon=${paused ? 'play' : 'pause'} disabled=${!top.data} onClick=${() => setPaused(!paused)}>
        ${t(paused ? 'changes.resume' : 'changes.pause')}<//>
      <${AsCommand} commands=${{
        metastore: ['top', `--interval=${interval}`, ...(sort ? [`--sort=${sort}`] : []),
          ...(limit ? [`--limit=${limit}`] : []), ...(client ? [`--client=${client}`] : []), ...(shown ? operands(shown) : [])],
        curl: {path: 'api/v1/top', query: {interval, sort, limit, client, prefix: shown}},
      }} />
    </div>
    ${!top.data && !top.problem
      ? html`<p class="quiet counting" role="status" aria-label=${t('parts.loading')}>${t('top.counting')}</p>`
      : html`<${State} of=${top}>${(/** @type {Top} */ data) => html`<${Lists} top=${data} view=${view} />`}<//>`}`;
}

/** @param {{top: Top, view: View}} props */
function Lists({top, view}) {
  const {total, cut = [], agentPolls = 0} = top;
  const tenant = useTenant();
  /** @param {string[]} lists */
  const more = (...lists) => lists.some(list => cut.includes(list)) && html`<${More} view=${view} />`;
  const missing = top.members.filter(({state}) => state !== 'counted');
  /** @param {Keys} row @param {string} field */
  const keys = (row, field) => {
    const name = fromEntry(row, field);
    const many = field === 'prefix' || row.range;
    const text = html`${name.length > 0 && html`<${KeyName} bytes=${name} />`}${many && html`<span class="mono">*</span>`}`;
    const shown = name.length > 0 ? html`<a href=${link('top', {...view, prefix: name, of: row.tenant})}>${text}</a>`
      : html`${text} <span class="quiet">${t(row.range ? 'top.allKeys' : 'top.noFolder')}</span>`;
    return {load: row.load, name: html`${row.tenant && html`<${Badge} tone="quiet"><${Name} text=${row.tenant} /><//>${' '}`}${shown}`};
  };
  return html`
    ${missing.length > 0 && html`<${Notice} tone="warn" title=${t('top.incomplete')}>
      ${!tenant && html`<p>${sentences(...missing.map(member =>
        t(`top.member.${member.state}`, {name: memberText(member)})))}</p>`}<//>`}
    ${!tenant && html`<${Members} members=${top.members} />`}
    ${agentPolls > 0 && html`<p class="quiet">${t('top.agentPolls', {polls: rate(agentPolls)})}</p>`}
    ${total.requests + total.bytes + total.events === 0
      ? html`<${Empty} title=${t('top.idle')}><p class="quiet">${t('top.idleHint')}</p><//>`
      : html`
        <p class="top-total">${sentences(t('top.total', {
          requests: rate(total.requests), writes: rate(total.writes), bytes: size(total.bytes), events: rate(total.events),
        }), top.approximate && t('top.approximate'))}</p>
        <${List} title=${t('top.clients')} total=${total} rows=${clientRows(top, view)} />${more('clients', 'connections')}
        <${List} title=${t('top.keys')} total=${total} rows=${top.keys.map(row => keys(row, 'key'))} />${more('keys')}
        <${List} title=${t('top.prefixes')} total=${total} rows=${top.prefixes.map(row => keys(row, 'prefix'))} />
        ${more('prefixes')}`}`;
}

/**
 * Each client with its connections, which tell the programs of one machine apart.
 *
 * @param {Top} top
 * @param {View} view
 * @returns {Row[]}
 */
function clientRows({clients, connections}, view) {
  /** @param {string} client */
  const to = client => html`<a class="mono" href=${link('top', {...view, client})}><${Name} text=${client} /></a>`;
  /** @param {string} address */
  const host = address => address.replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
  return clients.flatMap(({user, address, load}) => [
    {load, name: html`${user && html`${to(user)} `}${address ? to(address) : t('top.socket')}`},
    ...connections.filter(one => address && one.user === user && host(one.address) === address.replace(/^\[|\]$/g, ''))
      .map(one => ({load: one.load, nested: true, name: html`${to(one.address)} <span class="quiet">${one.api}</span>`})),
  ]);
}

/** @param {number} value */
const rate = value => number(value, value < 10 ? 1 : 0);

/** @param {number} value */
const size = value => bytes(Math.round(value));

/** @param {{title: string, total: Load, rows: Row[]}} props */
function List({title, total, rows}) {
  if (rows.length === 0) return null;
  /** @param {keyof Load} name @param {(value: number) => string} format @param {boolean} [wide] */
  const column = (name, format, wide) => ({
    title: t(`top.column.${name}`), numeric: true, wide,
    cell: (/** @type {Row} */ {load}) => html`${format(load[name])}
      <${Meter} value=${load[name]} max=${total[name]} label=${t('top.share')} calm />`,
  });
  const columns = [
    {title, grow: true, cell: (/** @type {Row} */ row) => row.name},
    column('requests', rate), column('writes', rate, true), column('bytes', size), column('events', rate, true),
  ];
  return html`<div class="shares"><${Table} label=${title} rows=${rows} columns=${columns}
    rowClass=${(/** @type {Row} */ row) => (row.nested ? 'nested' : '')} /></div>`;
}
