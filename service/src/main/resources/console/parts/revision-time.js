import {html, useEffect, useState} from '../lib.js';
import {get} from '../api/client.js';
import {language, number, t} from '../i18n/text.js';

/**
 * The revision that a user means by a number, or by a time in the zone of the browser.
 *
 * @param {string} text empty for 0
 * @param {'at'|'since'} [meaning] the state at that time, or the first change from then on
 */
export async function revisionOf(text, meaning = 'at') {
  if (/^\d*$/.test(text.trim())) return Number(text);
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const {data} = await get('api/v1/time', {[meaning]: text.trim(), zone});
  return data.revision;
}

/**
 * When a revision was made: undefined while that is open, null if it has no time.
 *
 * @param {number} revision
 */
export function useTime(revision) {
  const [time, setTime] = useState(undefined);
  useEffect(() => {
    const controller = new AbortController();
    setTime(undefined);
    // Pages are complete without the time, so a failure shows nothing.
    if (revision > 0) {
      get('api/v1/time', {revision}, {signal: controller.signal})
        .then(({data}) => setTime(data.time ?? null), () => {});
    }
    return () => controller.abort();
  }, [revision]);
  return time;
}

/**
 * A time with its date and zone.
 *
 * @param {string|number} time
 */
export const timeText = time => new Intl.DateTimeFormat(language, {
  year: 'numeric', month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit', second: '2-digit',
  timeZoneName: 'short', hourCycle: 'h23',
}).format(new Date(time));

/**
 * Says when a revision was made.
 *
 * @param {{revision: number}} properties
 */
export function RevisionTime({revision}) {
  const time = useTime(revision);
  return time !== undefined && html`<p class="quiet">${time
    ? t('keys.madeAt', {revision, time: timeText(time)}) : t('keys.madeUnknown', {revision})}</p>`;
}

/**
 * A time of day as the fields for times take it, with its date unless that is today.
 *
 * @param {string|number} time
 */
export function clockText(time) {
  const date = new Date(time);
  const today = date.toDateString() === new Date().toDateString();
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString();
  return local.slice(today ? 11 : 0, 19).replace('T', ' ');
}

/** @param {{at: string}} properties */
export const Clock = ({at}) => html`<time datetime=${at} title=${timeText(at)}>${clockText(at)}</time>`;

/**
 * A revision, and behind it when it was made.
 *
 * @param {{revision: number}} properties
 */
export function Revision({revision}) {
  const time = useTime(revision);
  return html`<span>${number(revision)}</span>${time && html`<span class="quiet"> · <${Clock} at=${time} /></span>`}`;
}
