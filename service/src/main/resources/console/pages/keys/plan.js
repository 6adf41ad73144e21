import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Difference} from '../../parts/diff-view.js';
import {nameText} from '../../parts/key-name.js';
import {State, useResource} from '../../parts/state.js';
import {comparable, readVersion} from '../key/versions.js';
import {AdviceList} from './advice.js';
import {KeyList} from './key-list.js';
import {LeftAlone, LeftOut} from './left-keys.js';

/** @typedef {import('./job.js').Plan} Planned */

/** The text of the button that carries out a plan. @param {Planned|undefined} plan */
export function actionOf(plan) {
  const {restored = 0, deleted = 0} = plan ?? {};
  if (deleted === 0) return restored === 0 ? t('key.putBack') : t('keys.restoreAction', {count: restored});
  return restored === 0 ? t('undo.delete', {count: deleted}) : t('undo.both', {count: restored, deleted});
}

/** @param {{plan: Planned}} props */
export function Plan({plan}) {
  const count = plan.restored + plan.deleted;
  const lines = plan.items.map(item => ({
    key: fromEntry(item), tone: item.type === 'delete' ? 'bad' : 'good',
    word: t(item.type === 'delete' ? 'keys.removed' : item.leaseEnded ? 'undo.noLease' : 'keys.restored'),
  }));
  const doomed = fromEntry(plan, 'beingDeleted');
  return html`
    ${count + plan.leftOutCount + plan.held + plan.leaseEnded === 0 && html`<p role="status">${t('keys.restoreNothing')}</p>`}
    ${plan.restricted && html`<p>${t('undo.restricted')}</p>`}
    <${KeyList} label=${t('keys.restoreKeys')} lines=${lines} count=${count}>
      ${plan.deleted > 0 && html`<p class="bad" role="alert"><strong>${t('undo.deletes', {count: plan.deleted})}</strong></p>`}
      <p role="status">${t('keys.restorePlan', {count})}</p>
      ${doomed.length > 0 && html`<p class="bad">${t('undo.beingDeleted', {key: nameText(doomed)})}</p>`}
    <//>
    ${count === 1 && html`<${ValueChange} keyBytes=${lines[0].key} plan=${plan} />`}
    <${AdviceList} advice=${plan.advice} />
    <${LeftOut} plan=${plan} />
    <${LeftAlone} plan=${plan} />`;
}

/** The value that a plan replaces, and the earlier one. @param {{keyBytes: Uint8Array, plan: Planned}} props */
function ValueChange({keyBytes, plan}) {
  const values = useResource(signal =>
    Promise.all([plan.seen, plan.revision].map(modRevision => readVersion(keyBytes, {type: 'put', modRevision}, 0, signal))));
  return html`<${State} of=${values}>${(/** @type {object[]} */ [now, then]) =>
    html`<${Difference} ...${comparable(now, then)} />`}<//>`;
}
