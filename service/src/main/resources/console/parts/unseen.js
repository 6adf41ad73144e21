/** Characters that change how others look, or that nobody sees. Pure. */

export const UNSEEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cn}]/u;
const EACH_UNSEEN = new RegExp(UNSEEN, 'gu');

/** @param {number} byte */
export const hex = byte => `\\x${byte.toString(16).padStart(2, '0')}`;

/** A text that may contain names, with such characters written as in keys. @param {string} text */
export const escaped = text => text.replace(EACH_UNSEEN, char => {
  const code = char.codePointAt(0) ?? 0;
  return code < 0x80 ? hex(code) : `\\u{${code.toString(16)}}`;
});
