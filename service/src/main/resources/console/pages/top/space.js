import {html, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {bytes, number, sentences, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Button, Meter, Table} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {Empty, State, useResource} from '../../parts/state.js';
import {link} from '../../routes.js';
import {argument} from '../keys/place.js';
import {More} from './more.js';

/**
 * @typedef {{keys: number, liveBytes: number, versions: number, historyBytes: number}} Sizes
 * @typedef {{space: Sizes}} Row
 * @typedef {{complete: boolean, approximate: boolean, cut: boolean, readBytes: number, total: Sizes, prefixes: Row[]}} Result
 */

const ROWS = 30;

/**
 * The prefixes that take the most space. The member reads all its data for this, so it is not repeated unasked.
 *
 * @param {{view: import('../top.js').View}} props
 */
export function Space({view}) {
  const {prefix = new Uint8Array(), limit = ROWS} = view;
  const [partial, setPartial] = useState(/** @type {Result|undefined} */ (undefined));
  const space = useResource(async signal => {
    for (;;) {
      const {data} = await get('api/v1/top/space', {prefix, limit}, {signal});
      setPartial(data.complete ? undefined : data);
      if (data.complete) return data;
    }
  });
  const reading = space.loading ? partial : undefined;
  const shown = prefix.length > 0 ? argument(prefix) : undefined;
  return html`
    <div class="list-status top-status">
      <${Button} disabled=${space.loading} onClick=${space.reload}>${t('top.measureAgain')}<//>
      <span role="status">${reading && t('top.reading', {size: bytes(reading.readBytes)})}</span>
      <${AsCommand} commands=${{
        metastore: ['top', '--space', `--limit=${limit}`, ...operands(...(shown ? [shown] : []))],
        curl: {path: 'api/v1/top/space', query: {prefix: shown, limit}},
      }} />
    </div>
    <${State} of=${{...space, data: reading ?? space.data}}>
      ${(/** @type {Result} */ result) => html`<${Prefixes} result=${result} above=${prefix} />
        ${result.cut && html`<${More} view=${view} />`}`}<//>`;
}

/** @param {{result: Result, above: Uint8Array}} props */
function Prefixes({result: {complete, approximate, total, prefixes}, above}) {
  if (prefixes.length === 0) return complete && html`<${Empty} title=${t('keys.noneHere')} />`;
  /** @param {Row} row */
  const name = row => {
    const prefix = fromEntry(row, 'prefix');
    return prefix.length > above.length
      ? html`<a href=${link('top', {tab: 'space', prefix})}><${KeyName} bytes=${prefix} /></a>`
      : html`<span class="quiet">${t('top.noFolder')}</span>`;
  };
  /** @param {keyof Sizes} field @param {(value: number) => string} format @param {number} max @param {boolean} [wide] */
  const column = (field, format, max, wide) => ({
    title: t(`top.column.${field}`), numeric: true, wide,
    cell: (/** @type {Row} */ {space}) => html`${format(space[field])}
      <${Meter} value=${space[field]} max=${max} label=${t('top.share')} calm />`,
  });
  const all = total.liveBytes + total.historyBytes;
  const columns = [
    {title: t('top.prefixes'), grow: true, cell: name},
    column('keys', number, total.keys, true), column('liveBytes', bytes, all),
    column('versions', number, total.versions, true), column('historyBytes', bytes, all),
  ];
  return html`
    <p class="top-total">${sentences(
      t('top.spaceTotal', {live: bytes(total.liveBytes), history: bytes(total.historyBytes)}),
      approximate && t('top.spaceApproximate'))}</p>
    <div class="shares"><${Table} label=${t('top.prefixes')} rows=${prefixes} columns=${columns} /></div>`;
}
