/** Keys and names as the arguments of a command. Pure. */

const DASH = 45;

/** @param {string|Uint8Array} word */
export const looksLikeFlag = word => (typeof word === 'string' ? word.startsWith('-') : word[0] === DASH);

/**
 * The last arguments of a command. "--" comes before them if one would be read as a flag.
 *
 * @param {...(string|Uint8Array)} words
 */
export const operands = (...words) => (words.some(looksLikeFlag) ? ['--', ...words] : words);
