/** The parts of a search that look into values: labels, conditions, and the fields to show. */
import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Field, Table} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';
import {Visible} from '../../parts/visible.js';
import {keyAddress} from './place.js';

/**
 * @typedef {{selector: string, where: string, select: string}} Query
 * @typedef {{name: Uint8Array, fields: Record<string, string|boolean|null>}} Hit
 */

/** @type {[keyof Query, string][]} */
const EXAMPLES = [['selector', 'app=web,!canary'], ['where', 'spec.nodeName=n7'], ['select', 'status.phase']];

/** A selected field may be a whole object. */
const CHARACTERS_MAX = 300;

/** @param {{query: Query, onChange: (query: Query) => void, onSearch: () => void}} props */
export function QueryFields({query, onChange, onSearch}) {
  /** @param {KeyboardEvent} event */
  const press = event => event.key === 'Enter' && !event.isComposing && onSearch();
  return html`<div class="query">${EXAMPLES.map(([name, example]) => html`
    <${Field} label=${t(`keys.query.${name}`)} value=${query[name]} placeholder=${example} class="mono" autocapitalize="off"
      onKeyDown=${press} onInput=${(/** @type {string} */ text) => onChange({...query, [name]: text})} />`)}
  </div>`;
}

/** @param {{hits: Hit[], revision: number}} props */
export function FieldTable({hits, revision}) {
  const columns = [
    {title: t('keys.name'), cell: (/** @type {Hit} */ {name}) => html`
      <a href=${keyAddress(name, revision)}><${KeyName} bytes=${name} /></a>`},
    ...Object.keys(hits[0].fields).map(path =>
      ({title: escaped(path), cell: (/** @type {Hit} */ {fields}) => html`<${Value} value=${fields[path]} />`})),
  ];
  return html`<div class="selected"><${Table} label=${t('keys.search')} rows=${hits} columns=${columns} /></div>`;
}

/** @param {{value: string|boolean|null}} props */
function Value({value}) {
  if (value === null) return html`<span class="quiet">–</span>`;
  const text = String(value);
  return html`<span class="mono"><${Visible} text=${text.slice(0, CHARACTERS_MAX)} />${text.length > CHARACTERS_MAX && '…'}</span>`;
}
