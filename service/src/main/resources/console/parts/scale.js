/** The axes and lines of charts. Pure. */

/** @typedef {{at: number, value: number}} Point */

const MINUTE = 60_000;

/**
 * The smallest round number that no value exceeds. Its half is round, too.
 *
 * @param {number} largest
 * @param {number} least so that a trickle does not fill the chart
 * @param {boolean} binary whether powers of two are round, as for bytes
 */
export function topOf(largest, least, binary) {
  const value = Math.max(largest, least);
  if (binary) return 2 ** Math.ceil(Math.log2(value));
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 4, 6, 8].find(factor => factor * power >= value) ?? 10);
}

/**
 * The time that a chart shows: the wanted one, or less while the member has not run for so long.
 *
 * @param {number} knownMillis
 * @param {number} wantedMillis
 */
export const spanOf = (knownMillis, wantedMillis) => Math.min(wantedMillis,
  [2, 5, 15, 30].map(minutes => minutes * MINUTE).find(span => span >= knownMillis) ?? Infinity);

/**
 * Full minutes to write on the time axis; none so near an end that its text would be cut.
 *
 * @param {number} end
 * @param {number} span
 */
export function ticksOf(end, span) {
  const step = MINUTE * ([1, 2, 5, 10].find(minutes => 3 * minutes * MINUTE >= span) ?? 20);
  const ticks = [];
  for (let at = Math.ceil((end - 0.92 * span) / step) * step; at <= end - 0.08 * span; at += step) ticks.push(at);
  return ticks;
}

/**
 * Divides points where some are missing, so that no line claims values for that time.
 *
 * @param {Point[]} points
 * @param {number} gapMillis
 */
export function stretchesOf(points, gapMillis) {
  /** @type {Point[][]} */
  const stretches = [];
  points.forEach((point, index) => {
    if (index === 0 || point.at - points[index - 1].at > gapMillis) stretches.push([]);
    stretches[stretches.length - 1].push(point);
  });
  return stretches;
}
