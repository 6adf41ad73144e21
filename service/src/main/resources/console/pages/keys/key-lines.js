/** Keys as lines of JSON, the format of the commands `export` and `import`. */
import {fromEntry, toEntry} from '../../parts/bytes.js';

/** The browser holds the whole file of an export or an import. */
export const FILE_BYTES_MAX = 256 << 20;

/** @param {Uint8Array} key @param {Uint8Array} value @param {string} [lease] its ID, if the key has one */
export const keyLine = (key, value, lease) =>
  `${JSON.stringify({...toEntry(key), ...toEntry(value, 'value'), lease})}\n`;

/**
 * @returns {{key: Uint8Array, value: Uint8Array, leased: boolean}}
 * @throws {SyntaxError} if the line is anything else
 */
export function readKeyLine(line) {
  const fields = JSON.parse(line);
  const has = name => typeof (fields?.[name] ?? fields?.[`${name}64`]) === 'string';
  if (!has('key') || !has('value')) throw new SyntaxError('no key or no value');
  return {key: fromEntry(fields), value: fromEntry(fields, 'value'), leased: (fields.lease ?? null) !== null};
}

/** The encoding that the byte order mark of a file names. @param {Blob} file */
export async function encodingOf(file) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** The bytes of a stream are not text in its encoding. */
export class EncodingError extends Error {}

/**
 * Calls back for each line of a stream that is not blank, with its number.
 * @throws {EncodingError}
 */
export async function eachLine(stream, onLine, encoding = 'utf-8') {
  const reader = stream.getReader();
  const decoder = new TextDecoder(encoding, {fatal: true});
  let rest = '';
  let number = 0;
  for (;;) {
    const {value, done} = await reader.read();
    try {
      rest += decoder.decode(value, {stream: !done});
    } catch {
      throw new EncodingError();
    }
    const lines = rest.split('\n');
    rest = done ? '' : lines.pop();
    for (const line of lines) {
      number++;
      if (line.trim() !== '') await onLine(line.trim(), number);
    }
    if (done) return;
  }
}
