import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Select} from '../../parts/controls.js';
import {nameText} from '../../parts/key-name.js';

/**
 * Whether a change passes the filter.
 *
 * @param {any} event
 * @param {{type: string, text: string}} filter the type is all, put or delete
 */
export const matches = (event, {type, text}) =>
  (type === 'all' || type === event.type) && (!text || nameText(fromEntry(event)).includes(text));

/** Chooses which changes to show. */
export function Filters({filter, onChange}) {
  const options = ['all', 'put', 'delete'].map(value => ({value, text: t(`changes.type.${value}`)}));
  return html`
    <${Select} quiet label=${t('changes.types')} value=${filter.type} options=${options}
      onChange=${type => onChange({...filter, type})} />
    <input class="filter" type="search" aria-label=${t('changes.filter')}
      placeholder=${t('changes.filter')} value=${filter.text}
      onInput=${event => onChange({...filter, text: event.target.value})} />`;
}
