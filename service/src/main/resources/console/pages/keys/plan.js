import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {AdviceList} from './advice.js';
import {orphansAmong, wavesOf} from './owners.js';
import {restore} from './restore-steps.js';

/**
 * @typedef {import('./restore-steps.js').Item} Item
 * @typedef {import('./restore-steps.js').Request} Request
 * @typedef {Request & {count: number, deleted: number, ended: number, nodePort: boolean, restricted: boolean, items: Item[],
 *   unreadable: boolean, advice: import('./advice.js').Advice[], beingDeleted?: Item, leftOut: import('./restore-steps.js').LeftOut[]}} Found
 */

const SHOWN_MAX = 100;
const ORPHAN = {conflict: 'owner', reason: 'its owner is left out', absent: true};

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
  /** @type {import('./restore-steps.js').Step[]} */
  const steps = [];
  const {seen} = await restore({...request, dryRun: true}, step => steps.push(step), signal);
  const admitted = steps.flatMap(step => step.items);
  const leftOut = steps.flatMap(step => step.leftOut);
  const orphans = request.override?.includes('owner') ? new Set() : orphansAmong(admitted, leftOut);
  for (const orphan of orphans) leftOut.push({...orphan, ...ORPHAN});
  const items = admitted.filter(item => !orphans.has(item));
  return {
    ...request,
    seen,
    leftOut,
    waves: admitted.some(item => item.kubernetes) ? wavesOf(items) : undefined,
    advice: steps.flatMap(step => step.advice),
    count: items.length,
    deleted: items.filter(({type}) => type === 'delete').length,
    ended: items.filter(({leaseEnded}) => leaseEnded).length,
    nodePort: items.some(({kubernetes}) => kubernetes?.nodePort),
    unreadable: items.some(mayBeUnreadableOwner),
    beingDeleted: items.find(({kubernetes}) => kubernetes?.beingDeleted),
    restricted: steps.some(step => step.restricted),
    items: items.sort((a, b) => rank(a) - rank(b)).slice(0, SHOWN_MAX),
  };
}

/** Secrets are often encrypted, but rarely own anything. @param {Item} item */
const mayBeUnreadableOwner = ({key, kubernetes}) => kubernetes?.lost && !kubernetes.uid && !key?.includes('/secrets/');

/** The text of the button that carries out a plan. @param {Found|null|undefined} plan */
export function actionOf(plan) {
  if (!plan) return t('key.putBack');
  const {count, deleted} = plan;
  if (deleted === 0) return t('keys.restoreAction', {count});
  return deleted === count ? t('undo.delete', {count}) : t('undo.both', {count: count - deleted, deleted});
}

/** @param {{plan: Found}} props */
export function Plan({plan}) {
  const advice = html`<${AdviceList} advice=${plan.advice} />`;
  if (plan.count === 0) return html`${plan.leftOut.length === 0 && html`<p role="status">${t('keys.restoreNothing')}</p>`}${advice}`;
  return html`<div class="plan">
    ${plan.deleted > 0 && html`<p class="bad" role="alert"><strong>${t('undo.deletes', {count: plan.deleted})}</strong></p>`}
    <p role="status">${t('keys.restorePlan', {count: plan.count})}</p>
    ${plan.ended > 0 && html`<p>${t('undo.ended', {count: plan.ended})}</p>`}
    ${plan.restricted && html`<p>${t('undo.restricted')}</p>`}
    ${plan.nodePort && html`<p>${t('undo.nodePort')}</p>`}
    ${plan.unreadable && html`<p class="bad">${t('undo.unreadable')}</p>`}
    ${plan.beingDeleted && html`<p class="bad">${t('undo.beingDeleted', {key: nameText(fromEntry(plan.beingDeleted))})}</p>`}
    <ul tabindex="0" aria-label=${t('keys.restoreKeys')}>${plan.items.map(item => html`<li>
      <span class=${item.type === 'delete' ? 'bad' : 'good'}>${t(item.type === 'delete' ? 'keys.removed' : 'keys.restored')}</span>
      <span><${KeyName} bytes=${fromEntry(item)} />${item.leaseEnded && ` (${t('undo.noLease')})`}</span>
    </li>`)}</ul>
    ${plan.count > SHOWN_MAX && html`<p class="quiet">${t('keys.restoreMore', {count: plan.count - SHOWN_MAX})}</p>`}
  </div>${advice}`;
}
