import {html} from '../lib.js';

/** Blanks at the end of a line, and characters that nobody sees or that change how others look. */
const SPECIAL = /[ \t\u00a0]+(?=\r?\n|$)|(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

const BLANKS = /^[ \t\u00a0]+$/;

/** How such characters are written. */
function written(text) {
  if (BLANKS.test(text)) return text.replaceAll('\t', '→').replace(/[ \u00a0]/g, '·');
  if (text === '\r') return '␍';
  return `\\u{${text.codePointAt(0).toString(16)}}`;
}

/** @returns {{text: string, special: boolean}[]} */
export function visibleParts(text, blanks = true) {
  const parts = [];
  let at = 0;
  for (const match of text.matchAll(SPECIAL)) {
    if (!blanks && BLANKS.test(match[0])) continue;
    if (match.index > at) parts.push({text: text.slice(at, match.index), special: false});
    parts.push({text: written(match[0]), special: true});
    at = match.index + match[0].length;
  }
  if (at < text.length) parts.push({text: text.slice(at), special: false});
  return parts;
}

/** A text in which nothing hides. Without `blanks`, those at the end of a line are not marked. */
export function Visible({text, blanks = true}) {
  return visibleParts(text, blanks).map(part =>
    part.special ? html`<span class="byte">${part.text}</span>` : part.text);
}
