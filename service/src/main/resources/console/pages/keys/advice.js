import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {CommandText} from '../../parts/command.js';
import {Notice} from '../../parts/controls.js';
import {Dialog} from '../../parts/dialog.js';

/** @typedef {{type: string, key: string, manager?: string, command?: string}} Advice */

/**
 * What a user must know or do about Kubernetes' controllers. Each step of a restore repeats it, and it is shown once.
 *
 * @param {{advice: Advice[]}} props
 */
export function AdviceList({advice}) {
  const distinct = new Map(advice.map(one => [one.manager ? one.key : one.type, one]));
  return [...distinct.values()].map(({type, key, manager, command}) =>
    html`<${Notice} tone="warn" title=${t(`undo.advice.${type}`, {key})}>
      ${manager && html`<p>${t(`undo.manager.${manager}`)}</p>`}
      ${command && html`<${CommandText} text=${command} />`}
    <//>`);
}

/**
 * Takes the place of the question after a restore that needs a restart. The page is renewed only when it closes, because
 * that may remove the row to which it belongs.
 *
 * @param {{advice: Advice[], onDone?: () => void, onClose: () => void}} props
 */
export function StepLeft({advice, onDone, onClose}) {
  const close = () => {
    onDone?.();
    onClose();
  };
  return html`<${Dialog} title=${t('undo.stepLeft')} wide onClose=${close}><${AdviceList} advice=${advice} /><//>`;
}
