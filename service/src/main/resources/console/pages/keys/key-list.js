import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {KeyName} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';

export const SHOWN_MAX = 100;

/**
 * @typedef {{key: Uint8Array, word: string, tone: 'good'|'bad'|'quiet', reason?: string}} Line `word` says what happens to
 *   the key. A reason comes from the member, and so is in English
 */

/**
 * The keys of a plan or of its result.
 *
 * @param {{label: string, lines: Line[], count: number, children?: any}} props the lines are the first of `count`, and the
 *   children come before them
 */
export function KeyList({label, lines, count, children}) {
  return count > 0 && html`<div class="plan">
    ${children}
    <ul tabindex="0" aria-label=${label}>${lines.map(({key, word, tone, reason}) => html`<li>
      <span class=${tone}>${word}</span>
      <span><${KeyName} bytes=${key} />${reason && html`<br /><span class="quiet" lang="en">${escaped(reason)}</span>`}</span>
    </li>`)}</ul>
    ${count > lines.length && html`<p class="quiet">${t('keys.notShown', {count: count - lines.length})}</p>`}
  </div>`;
}
