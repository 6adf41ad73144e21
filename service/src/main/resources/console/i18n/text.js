/** Texts, numbers and times in the language of the user. */
import {escaped} from '../parts/unseen.js';

export const LANGUAGES = {en: 'English', zh: '简体中文'};

let texts = {};
let plurals = new Intl.PluralRules('en');
export let language = 'en';

/** Formatters by their options. It takes much longer to create one than to use it. */
let formatters = new Map();

let ofTenant = false;

/** From now on, a text such as `top.note.tenant` takes the place of `top.note`. */
export function speakOfTenant() {
  ofTenant = true;
}

export function preferredLanguage() {
  const chosen = localStorage.getItem('metastore.language');
  return chosen in LANGUAGES ? chosen : navigator.language.startsWith('zh') ? 'zh' : 'en';
}

export async function loadLanguage(name) {
  texts = (await import(`./${name}.js`)).default;
  plurals = new Intl.PluralRules(name);
  language = name;
  formatters = new Map();
  document.documentElement.lang = name === 'zh' ? 'zh-Hans' : name;
}

/**
 * The text of a key. `{name}` in it stands for a parameter. With the parameter `count`, texts may
 * differ for one and many: `keys.found.one` and `keys.found.other`. Characters that nobody sees are escaped in
 * all parameters.
 *
 * @param {string} key
 * @param {{count?: number, [name: string]: any}} [parameters]
 */
export const t = (key, parameters = {}) => pieces(key, parameters).join('');

/** The same in pieces. Parameters that are objects stay as they are. */
export function pieces(key, parameters) {
  const form = 'count' in parameters ? `${key}.${plurals.select(parameters.count)}` : key;
  const text = (ofTenant ? texts[`${key}.tenant`] : undefined) ?? texts[form] ?? texts[`${key}.other`] ?? texts[key] ?? key;
  return text.split(/\{(\w+)\}/).map((piece, index) => {
    if (index % 2 === 0) return piece;
    const value = parameters[piece] ?? '';
    if (typeof value === 'number') return number(value);
    return typeof value === 'object' ? value : escaped(String(value));
  });
}

function format(value, options) {
  const name = JSON.stringify(options);
  if (!formatters.has(name)) formatters.set(name, new Intl.NumberFormat(language, options));
  return formatters.get(name).format(value);
}

export const number = (value, digits = 0) => format(value, {maximumFractionDigits: digits});

/** Sentences behind each other. Chinese has no blank between them. */
export const sentences = (...all) => all.filter(Boolean).join(language === 'zh' ? '' : ' ');

const SIZES = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** A size with three significant digits: 1.25 MiB. */
export function bytes(value) {
  let unit = 0;
  let size = value;
  while (size >= 1024 && unit < SIZES.length - 1) {
    size /= 1024;
    unit++;
  }
  const digits = {maximumSignificantDigits: unit ? 3 : 4};
  return `${format(size, digits)}\u00a0${SIZES[unit]}`;
}

/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const SPANS = [['day', 86_400], ['hour', 3_600], ['minute', 60], ['second', 1]];

/** A span in its two largest units: 1 hr 5 min. @param {number} seconds */
export function duration(seconds) {
  const parts = [];
  let rest = Math.max(0, Math.round(seconds));
  for (const [unit, length] of SPANS) {
    const count = Math.floor(rest / length);
    rest -= count * length;
    if (count > 0 || (unit === 'second' && parts.length === 0)) {
      parts.push(format(count, {style: 'unit', unit, unitDisplay: 'short'}));
    } else if (parts.length > 0) {
      break;
    }
    if (parts.length === 2) break;
  }
  return parts.join(' ');
}

/** How long ago something was: 5 minutes ago. @param {number} time in milliseconds since 1970 */
export function ago(time) {
  const seconds = Math.round((Date.now() - time) / 1000);
  const [unit, length] = SPANS.find(([, span]) => seconds >= span) ?? SPANS[3];
  return new Intl.RelativeTimeFormat(language, {numeric: 'auto'})
    .format(-Math.floor(seconds / length), unit);
}
