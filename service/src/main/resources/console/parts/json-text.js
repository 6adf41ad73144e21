/** Formats JSON and YAML without changing a single number: parsing would round long ones. */

const TOKENS = /"(?:[^"\\]|\\.)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** Whether a text is a JSON object or array. */
export function isJson(text) {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** What the browser finds wrong with a text as JSON; empty if nothing. */
export function jsonFault(text) {
  try {
    JSON.parse(text);
    return '';
  } catch (failure) {
    return failure.message;
  }
}

/** Writes valid JSON with a line for each entry. */
export function formatJson(text) {
  const tokens = text.match(TOKENS) ?? [];
  let depth = 0;
  let result = '';
  tokens.forEach((token, at) => {
    const next = tokens[at + 1];
    if ('[{'.includes(token)) {
      const empty = next === ']' || next === '}';
      depth++;
      result += empty ? token : token + newLine(depth);
    } else if (']}'.includes(token)) {
      depth--;
      result += '[{'.includes(tokens[at - 1]) ? token : newLine(depth) + token;
    } else if (token === ',') {
      result += token + newLine(depth);
    } else {
      result += token === ':' ? ': ' : token;
    }
  });
  return result;
}

const newLine = depth => `\n${'  '.repeat(depth)}`;

/**
 * Parses valid JSON, but leaves the numbers, objects and arrays within each object of a name as their text.
 * {"fields": {"id": 90071992547409101}} becomes {fields: {id: '90071992547409101'}}.
 *
 * @param {string} text
 * @param {string} name
 */
export function parseKeepingText(text, name) {
  const tokens = text.match(TOKENS) ?? [];
  const quoted = JSON.stringify(name);
  let depth = 0;
  let kept = '';
  let result = '';
  tokens.forEach((token, at) => {
    if (depth === 0) {
      if (token === '{' && tokens[at - 1] === ':' && tokens[at - 2] === quoted) depth = 1;
      result += token;
    } else if (depth === 1 && !'[{'.includes(token)) {
      if (token === '}') depth = 0;
      result += /^[-\d]/.test(token) ? `"${token}"` : token;
    } else {
      if ('[{'.includes(token)) depth++;
      if (']}'.includes(token)) depth--;
      kept += token;
      if (depth > 1) return;
      result += JSON.stringify(kept);
      kept = '';
    }
  });
  return JSON.parse(result);
}

/** A number as it is written. */
class Literal {
  constructor(source) {
    this.source = source;
  }
}

/** Writes valid JSON as YAML. */
export function yamlOf(text) {
  const value = JSON.parse(text, (_, part, context = undefined) =>
    typeof part === 'number' ? new Literal(context?.source ?? String(part)) : part);
  return `${block(value, '').replace(/^\n/, '')}\n`;
}

/** A value behind its name, on the same line or below it. */
function block(value, indent) {
  if (value instanceof Literal) return ` ${value.source}`;
  if (value === null || typeof value === 'boolean') return ` ${value}`;
  if (typeof value === 'string') return string(value, indent);
  const entries = Object.entries(value);
  if (entries.length === 0) return Array.isArray(value) ? ' []' : ' {}';
  if (Array.isArray(value)) {
    return value.map(entry => `\n${indent}-${item(entry, `${indent}  `)}`).join('');
  }
  return entries.map(([name, entry]) =>
    `\n${indent}${scalar(name)}:${block(entry, `${indent}  `)}`).join('');
}

/** The first line of an entry stands behind its dash. */
const item = (entry, indent) => block(entry, indent).replace(/^\n\s*/, ' ');

function string(text, indent) {
  const lines = text.split('\n');
  const readable = lines.length > 1 && !/^\s|[^\S\n]\n|[^\P{C}\n]/u.test(text);
  if (!readable) return ` ${scalar(text)}`;
  const keep = text.endsWith('\n\n') ? '+' : text.endsWith('\n') ? '' : '-';
  const shown = keep === '-' ? lines : lines.slice(0, -1);
  return ` |${keep}${shown.map(line => `\n${line && indent + line}`).join('')}`;
}

/** Texts that YAML would read as something else stand in quotes. */
function scalar(text) {
  const plain = /^[\p{L}_./][\p{L}\p{N}_./@+=-]*(?: [\p{L}\p{N}_./@+=-]+)*$/u.test(text)
    && !/^(?:true|false|null|yes|no|on|off|y|n|\.inf|\.nan|[.][\d.]+)$/i.test(text);
  return plain ? text : JSON.stringify(text);
}
