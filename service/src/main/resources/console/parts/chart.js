import {html, useState} from '../lib.js';
import {language} from '../i18n/text.js';
import {stretchesOf, ticksOf, topOf} from './scale.js';

const WIDTH = 300;
const HEIGHT = 64;

/**
 * A figure, and how it was before. The pointer shows earlier values.
 *
 * @param {{title: string, points: {at: number, value: number}[], time: {end: number, span: number, gap: number},
 *   unit: {figure: (value: number) => string, scale: (value: number) => string, least: number, binary?: boolean},
 *   note?: string}} props points that are further apart than `gap` are not joined; the scale reaches at least `least`
 */
export function Chart({title, points, time: {end, span, gap}, unit, note}) {
  const [pointed, setPointed] = useState(null);
  const recent = points.filter(({at}) => at >= end - span);
  const shown = pointed ?? recent.findLast(({at}) => at >= end - gap);
  const top = topOf(Math.max(0, ...recent.map(({value}) => value)), unit.least, Boolean(unit.binary));
  const part = at => 1 - (end - at) / span;
  const x = ({at}) => (WIDTH * part(at)).toFixed(1);
  const y = ({value}) => (HEIGHT * (1 - value / top)).toFixed(1);
  const stretches = stretchesOf(recent, gap);
  // With round ends, a line without length is a dot.
  const line = stretch => `M${stretch.map(one => `${x(one)} ${y(one)}`).join('L')}h0`;
  const area = stretch => `${line(stretch)}V${HEIGHT}H${x(stretch[0])}Z`;
  const point = event => {
    const box = event.currentTarget.getBoundingClientRect();
    const at = end - span * (1 - (event.clientX - box.left) / box.width);
    setPointed(recent.reduce((best, next) =>
      (Math.abs(next.at - at) < Math.abs(best.at - at) ? next : best), recent[0]));
  };
  return html`<figure class="chart">
    <figcaption>${title}</figcaption>
    <p class="reading"><output class="figure" aria-live="off">${shown ? unit.figure(shown.value) : '–'}</output>
      <span class="quiet">${pointed ? clock(pointed.at, 'medium') : note}</span></p>
    <div class="scale" aria-hidden="true">${[top, top / 2].map(value => html`<span>${unit.scale(value)}</span>`)}<span>0</span></div>
    <svg class="plot" viewBox=${`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true"
        onPointerMove=${recent.length ? point : undefined} onPointerLeave=${() => setPointed(null)}>
      <path class="area" d=${stretches.map(area).join('')} />
      <path class="base" d=${[0, HEIGHT / 2, HEIGHT].map(height => `M0 ${height}H${WIDTH}`).join('')
        + ticksOf(end, span).map(at => `M${x({at})} ${HEIGHT}v4`).join('')} />
      <path class="line" d=${stretches.map(line).join('')} />
      ${pointed && html`<path class="pointed" d=${`M${x(pointed)} 0V${HEIGHT}`} />`}
    </svg>
    <svg class="axis" aria-hidden="true">${ticksOf(end, span).map(at =>
      html`<text x=${`${100 * part(at)}%`} y="15">${clock(at, 'short')}</text>`)}</svg>
  </figure>`;
}

/** Without AM and PM, for which an axis has no room. */
const clock = (at, timeStyle) => new Intl.DateTimeFormat(language, {timeStyle, hourCycle: 'h23'}).format(at);
