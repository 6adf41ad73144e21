import {number} from '../i18n/text.js';

/** The last class of durations has no upper bound. */
const MILLIS_MAX = 8192;

/** @param {number} millis */
export const millisText = millis => (millis < 1000 ? `${number(millis)} ms` : `${number(millis / 1000, 1)} s`);

/** The upper bound of a class of durations. @param {number|undefined} millis undefined if there were none */
export function boundText(millis) {
  if (millis === undefined) return '–';
  return millis > MILLIS_MAX ? `> ${millisText(MILLIS_MAX)}` : `≤ ${millisText(millis)}`;
}
