import {html, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {readStatus} from '../../api/health.js';
import {number, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Button, Table} from '../../parts/controls.js';
import {Dialog} from '../../parts/dialog.js';
import {KeyName} from '../../parts/key-name.js';
import {Clock} from '../../parts/revision-time.js';
import {State, useResource} from '../../parts/state.js';
import {link} from '../../routes.js';
import {Undo} from './undo.js';

/**
 * @typedef {{type: string, key?: string, key64?: string, modRevision: number, time?: string}} Change
 * @typedef {{deleted: Change[], seen: Set<string>, oldest: number, to: number, revision: number, restricted: boolean}} Search
 *   `seen` has the keys whose last change up to `revision` is known, and `to` is the newest revision that is left to read
 */

const STEP_REVISIONS = 2_000;
const STEPS_MAX = 25;
const KEYS = 100;

/**
 * Reads the history backwards, because what somebody misses has usually been deleted a moment ago.
 *
 * @param {Uint8Array} prefix
 * @param {Search|undefined} before where to go on
 * @param {number} wanted the number of keys that is enough
 * @param {AbortSignal} signal
 * @returns {Promise<Search>}
 */
async function search(prefix, before, wanted, signal) {
  const {data: status} = await readStatus(signal);
  const oldest = status.compactRevision + 1;
  const deleted = [...before?.deleted ?? []];
  const seen = new Set(before?.seen);
  let to = before?.to ?? status.revision;
  let restricted = before?.restricted ?? false;
  for (let step = 0; step < STEPS_MAX && to >= oldest && deleted.length < wanted; step++) {
    const first = Math.max(oldest, to - STEP_REVISIONS + 1);
    /** @type {Change[][]} */
    const pages = [];
    for (let from = first; from;) {
      const {data} = await get('api/v1/changes', {prefix, from, to}, {signal});
      pages.push(data.items);
      restricted ||= data.restricted === true;
      from = data.from;
    }
    for (const change of pages.flat().reverse()) {
      const name = change.key64 ?? `=${change.key}`;
      if (!seen.has(name) && change.type === 'delete') deleted.push(change);
      seen.add(name);
    }
    to = first - 1;
  }
  return {deleted, seen, oldest, to, revision: before?.revision ?? status.revision, restricted};
}

/**
 * The keys below a prefix that are deleted and can still be put back.
 *
 * @param {{place: import('./place.js').Place, onClose: () => void, onDone?: () => void}} props
 */
export function DeletedKeys({place, onClose, onDone}) {
  const [{before, wanted}, goOn] = useState({before: /** @type {Search|undefined} */ (undefined), wanted: KEYS});
  const found = useResource(signal => search(place.prefix, before, wanted, signal), [wanted]);
  const renew = () => {
    goOn({before: undefined, wanted});
    found.reload();
    onDone?.();
  };
  const columns = [
    {title: t('keys.key'), grow: true, cell: (/** @type {Change} */ change) => {
      const key = fromEntry(change);
      return html`<a href=${link('key', {key, tab: 'history'})}><${KeyName} bytes=${key} /></a>`;
    }},
    {title: t('key.deletion'), numeric: true,
      cell: (/** @type {Change} */ {time, modRevision}) => (time ? html`<${Clock} at=${time} />` : number(modRevision))},
    {title: t('undo.action'), cell: (/** @type {Change} */ change) =>
      html`<${Undo} keyBytes=${fromEntry(change)} revision=${change.modRevision} deletion seen=${found.data.revision} onDone=${renew} />`},
  ];
  return html`<${Dialog} title=${t('keys.deletedKeys')} onClose=${onClose} wide>
    <${State} of=${found}>${(/** @type {Search} */ result) => {
      const more = result.to >= result.oldest || result.deleted.length > wanted;
      return html`
        <p class="quiet">${t(result.deleted.length > 0 ? 'keys.deletedHint' : 'keys.noneDeleted', {revision: result.to + 1})}</p>
        ${result.restricted && html`<p class="quiet">${t('keys.restricted')}</p>`}
        <${Table} label=${t('keys.deletedKeys')} rows=${result.deleted.slice(0, wanted)} columns=${columns} />
        ${result.deleted.length > wanted && html`<p>${t('keys.notShown', {count: result.deleted.length - wanted})}</p>`}
        ${more && html`<${Button} disabled=${found.loading} onClick=${() => goOn({before: result, wanted: wanted + KEYS})}>
          ${t('keys.lookFurther')}<//>`}`;
    }}<//>
  <//>`;
}
