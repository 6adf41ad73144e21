import {html} from '../../lib.js';
import {number, t} from '../../i18n/text.js';
import {Badge} from '../../parts/controls.js';
import {marksOf, usedPart} from './selection.js';

/** @typedef {import('./selection.js').Tenant} Tenant */

/** @param {number|undefined} value */
export const rate = value => (value === undefined ? '–' : number(value, value < 10 ? 1 : 0));

/** @param {Tenant} tenant */
export const usedText = tenant => `${number(Math.floor(100 * usedPart(tenant)))}%`;

/** Alarms have the names that commands and alerts use. @param {{tenant: Tenant}} props */
export const Marks = ({tenant}) => html`<span class="marks">${marksOf(tenant).map(({name, tone}) =>
  html`<${Badge} tone=${tone}>${tone === 'bad' ? name : t(`tenants.mark.${name}`)}<//>`)}</span>`;
