import {html} from '../lib.js';
import {t} from '../i18n/text.js';
import {textOf, utf8} from './bytes.js';
import {UNSEEN, escaped, hex} from './unseen.js';

const BYTES_MAX = 512;

/** Most names are like this, and need no look at each character. */
const PLAIN = /^[!-~](?:[ -~]*[!-~])?$/;

/** The length of the character that begins with a byte, or 1 if none does. */
function lengthAt(byte) {
  if (byte >= 0xf0) return 4;
  if (byte >= 0xe0) return 3;
  return byte >= 0xc0 ? 2 : 1;
}

/**
 * Divides a key into what is text and what has to be written differently.
 *
 * @param {Uint8Array} bytes
 * @returns {{text: string, special: boolean}[]}
 */
export function segments(bytes) {
  const whole = textOf(bytes);
  if (whole !== null && PLAIN.test(whole)) return [{text: whole, special: false}];
  const found = [];
  const add = (text, special) => {
    const last = found.at(-1);
    if (last?.special === special) last.text += text;
    else found.push({text, special});
  };
  for (let at = 0; at < bytes.length;) {
    const length = lengthAt(bytes[at]);
    const char = textOf(bytes.subarray(at, at + length));
    if (char === null) {
      add(hex(bytes[at]), true);
      at++;
      continue;
    }
    const end = at === 0 || at + length >= bytes.length;
    if (UNSEEN.test(char)) add(escaped(char), true);
    else if (/\s/u.test(char) && (end || char !== ' ')) add('·', true);
    else add(char, false);
    at += length;
  }
  return found;
}

/** A key or another name as plain text, for titles and labels. @param {Uint8Array|string} name */
export const nameText = name =>
  segments(typeof name === 'string' ? utf8(name) : name).map(segment => segment.text).join('');

/** The same for a member, which has no name before its start. @param {{name: string, id: string}} member */
export const memberText = ({name, id}) => nameText(name || id);

const marked = shown => shown.map(({text, special}) => (special ? html`<span class="byte">${text}</span>` : text));

/** The name of a user, a role or a member, written as keys are. @param {{text: string}} props */
export const Name = ({text}) => html`<bdi class="given-name" translate=${false}>${marked(segments(utf8(text)))}</bdi>`;

/**
 * A key as people can read it: other bytes as \xNN, a blank at either end as a dot.
 *
 * @param {{bytes: Uint8Array, full?: boolean}} props full shows long keys to their end
 */
export function KeyName({bytes, full = false}) {
  if (bytes.length === 0) return html`<bdi class="key-name quiet">${t('parts.emptyName')}</bdi>`;
  const cut = !full && bytes.length > BYTES_MAX;
  const shown = segments(cut ? bytes.subarray(0, BYTES_MAX) : bytes);
  return html`<bdi class="key-name" translate=${false}>${marked(shown)}${cut && '…'}</bdi>`;
}
