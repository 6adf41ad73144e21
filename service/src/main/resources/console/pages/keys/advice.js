import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {CommandText} from '../../parts/command.js';
import {Notice} from '../../parts/controls.js';

/**
 * What a user must know or do about Kubernetes' controllers.
 *
 * @param {{advice: import('./job.js').Advice[]}} props
 */
export function AdviceList({advice}) {
  return advice.map(({type, key, manager, command}) =>
    html`<${Notice} tone="warn" title=${t(`undo.advice.${type}`, {key})}>
      ${manager && html`<p>${t(`undo.manager.${manager}`)}</p>`}
      ${command && html`<${CommandText} text=${command} />`}
    <//>`);
}
