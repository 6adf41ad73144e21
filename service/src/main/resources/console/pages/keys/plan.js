import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {KeyName} from '../../parts/key-name.js';
import {restore} from './restore-steps.js';

/**
 * @typedef {import('./restore-steps.js').Item} Item
 * @typedef {import('./restore-steps.js').Request} Request
 * @typedef {Request & {count: number, deleted: number, ended: number, nodePort: boolean, restricted: boolean, items: Item[],
 *   leftOut: import('./restore-steps.js').LeftOut[]}} Found
 */

const SHOWN_MAX = 100;

/** What needs a look comes first. @param {Item} item */
const rank = item => (item.type === 'delete' ? 0 : item.leaseEnded ? 1 : 2);

/**
 * What going back to a revision would change.
 *
 * @param {Request} request
 * @param {AbortSignal} signal
 * @returns {Promise<Found>}
 */
export async function planOf(request, signal) {
  /** @type {Found} */
  const found = {...request, count: 0, deleted: 0, ended: 0, nodePort: false, restricted: false, items: [], leftOut: []};
  const {seen} = await restore({...request, dryRun: true}, ({items, leftOut, restricted}) => {
    found.restricted ||= restricted;
    found.leftOut.push(...leftOut);
    found.nodePort ||= items.some(({kubernetes}) => kubernetes?.nodePort);
    found.count += items.length;
    found.deleted += items.filter(({type}) => type === 'delete').length;
    found.ended += items.filter(({leaseEnded}) => leaseEnded).length;
    found.items = [...found.items, ...items].sort((a, b) => rank(a) - rank(b)).slice(0, SHOWN_MAX);
  }, signal);
  return {...found, seen};
}

/** The text of the button that carries out a plan. @param {Found|null|undefined} plan */
export function actionOf(plan) {
  if (!plan) return t('key.putBack');
  const {count, deleted} = plan;
  if (deleted === 0) return t('keys.restoreAction', {count});
  return deleted === count ? t('undo.delete', {count}) : t('undo.both', {count: count - deleted, deleted});
}

/** @param {{plan: Found}} props */
export function Plan({plan}) {
  if (plan.count === 0) return plan.leftOut.length === 0 && html`<p role="status">${t('keys.restoreNothing')}</p>`;
  return html`<div class="plan">
    ${plan.deleted > 0 && html`<p class="bad" role="alert"><strong>${t('undo.deletes', {count: plan.deleted})}</strong></p>`}
    <p role="status">${t('keys.restorePlan', {count: plan.count})}</p>
    ${plan.ended > 0 && html`<p>${t('undo.ended', {count: plan.ended})}</p>`}
    ${plan.restricted && html`<p>${t('undo.restricted')}</p>`}
    ${plan.nodePort && html`<p>${t('undo.nodePort')}</p>`}
    <ul tabindex="0" aria-label=${t('keys.restoreKeys')}>${plan.items.map(item => html`<li>
      <span class=${item.type === 'delete' ? 'bad' : 'good'}>${t(item.type === 'delete' ? 'keys.removed' : 'keys.restored')}</span>
      <span><${KeyName} bytes=${fromEntry(item)} />${item.leaseEnded && ` (${t('undo.noLease')})`}</span>
    </li>`)}</ul>
    ${plan.count > SHOWN_MAX && html`<p class="quiet">${t('keys.restoreMore', {count: plan.count - SHOWN_MAX})}</p>`}
  </div>`;
}
