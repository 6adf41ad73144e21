import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {nameText} from '../../parts/key-name.js';
import {AdviceList, Removals} from './advice.js';
import {KeyList} from './key-list.js';
import {LeftAlone, LeftOut} from './left-keys.js';
import {ConflictValues, PlanValues} from './plan-values.js';

/** @typedef {import('./job.js').Plan} Planned */

/** The text of the button that carries out a plan. @param {Planned|undefined} plan */
export function confirmText(plan) {
  const {restored = 0, deleted = 0} = plan ?? {};
  if (deleted === 0) return restored === 0 ? t('key.putBack') : t('keys.restoreAction', {count: restored});
  return restored === 0 ? t('undo.delete', {count: deleted}) : t('undo.both', {count: restored, deleted});
}

/** @param {{plan: Planned, ofAction: boolean}} props */
export function Plan({plan, ofAction}) {
  const count = plan.restored + plan.deleted;
  const lines = plan.items.map(item => ({
    key: fromEntry(item), tone: item.type === 'delete' ? 'bad' : 'good',
    word: t(item.type === 'delete' ? 'keys.removed' : item.leaseEnded ? 'undo.noLease' : 'keys.restored'),
  }));
  const doomed = fromEntry(plan, 'beingDeleted');
  const empty = count + plan.leftOutCount + plan.held + plan.leaseEnded + plan.questions.length + plan.removals.length === 0;
  return html`
    ${empty && html`<p role="status">${t(ofAction ? 'undo.nothing' : 'keys.restoreNothing')}</p>`}
    ${plan.restricted && html`<p>${t('undo.restricted')}</p>`}
    <${KeyList} label=${t('keys.restoreKeys')} lines=${lines} count=${count}>
      ${plan.deleted > 0 && html`<p class="bad" role="alert"><strong>${t('undo.deletes', {count: plan.deleted})}</strong></p>`}
      <p role="status">${t('keys.restorePlan', {count})}</p>
      ${doomed.length > 0 && html`<p class="bad">${t('undo.beingDeleted', {key: nameText(doomed)})}</p>`}
    <//>
    <${PlanValues} plan=${plan} />
    <${Removals} removals=${plan.removals} />
    <${AdviceList} advice=${plan.advice} />
    <${LeftOut} plan=${plan} />
    <${ConflictValues} plan=${plan} />
    <${LeftAlone} plan=${plan} />`;
}
