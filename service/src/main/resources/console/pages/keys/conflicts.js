import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {KeyName} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';

const SHOWN_MAX = 100;

/**
 * The keys that are not put back because that would do harm, and a way to override each kind of conflict.
 *
 * @param {{leftOut?: import('./restore-steps.js').LeftOut[], override: string[], onOverride: (kinds: string[]) => void}} props
 */
export function Conflicts({leftOut = [], override, onOverride}) {
  const kinds = [...new Set([...leftOut.map(item => item.conflict), ...override])].sort();
  const toggle = (/** @type {string} */ kind) =>
    onOverride(override.includes(kind) ? override.filter(other => other !== kind) : [...override, kind]);
  const title = t('undo.leftOut', {count: leftOut.length});
  return html`
    ${leftOut.length > 0 && html`<div class="plan">
      <p class="bad" role="alert"><strong>${title}</strong></p>
      <ul tabindex="0" aria-label=${title}>${leftOut.slice(0, SHOWN_MAX).map(item => html`<li>
        <span class="bad">${item.conflict}</span>
        <span><${KeyName} bytes=${fromEntry(item)} /><br /><span class="quiet" lang="en">${escaped(item.reason)}</span></span>
      </li>`)}</ul>
      ${leftOut.length > SHOWN_MAX && html`<p class="quiet">${t('keys.restoreMore', {count: leftOut.length - SHOWN_MAX})}</p>`}
    </div>`}
    ${kinds.map(kind => html`<p key=${kind}><label>
      <input type="checkbox" checked=${override.includes(kind)} onChange=${() => toggle(kind)} /> ${t(`undo.override.${kind}`)}
    </label></p>`)}`;
}
