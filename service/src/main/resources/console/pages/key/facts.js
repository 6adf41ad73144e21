import {html, useEffect, useReducer} from '../../lib.js';
import {get} from '../../api/client.js';
import {bytes, duration, number, t} from '../../i18n/text.js';
import {textOf} from '../../parts/bytes.js';
import {Revision} from '../../parts/revision-time.js';
import {useResource} from '../../parts/state.js';
import {hidden} from './formats.js';
import {isKubernetes} from './read-key.js';

/** The metadata of a key, and what one cannot see in its value. */
export function Facts({entry}) {
  const {value, size, whole, modRevision, createRevision, version, lease} = entry;
  const kind = whole && encoding(value);
  return html`<dl class="facts key-facts">
    <div><dt>${t('key.size')}</dt><dd>${bytes(size)}</dd></div>
    ${kind && html`<div><dt>${t('key.encoding')}</dt><dd>${kind}</dd></div>`}
    <div><dt>${t('key.modRevision')}</dt><dd><${Revision} revision=${modRevision} /></dd></div>
    <div><dt>${t('key.createRevision')}</dt><dd><${Revision} revision=${createRevision} /></dd></div>
    <div><dt>${t('key.version')}</dt><dd>${number(version)}</dd></div>
    ${lease && html`<div><dt>${t('key.lease')}</dt><dd><${Lease} id=${lease} /></dd></div>`}
  </dl>`;
}

function encoding(value) {
  if (isKubernetes(value)) return 'Kubernetes';
  const text = textOf(value);
  if (text === null) return t('key.binary');
  const {ends, newline, mark} = hidden(text);
  return [
    mark ? t('key.utf8Mark') : 'UTF-8', ends, text !== '' && !newline && t('key.noNewline'),
  ].filter(Boolean).join(', ');
}

/** The time that is left, counted down by the page. */
function Lease({id}) {
  const lease = useResource(async signal => {
    const {data} = await get(`api/v1/leases/${id}`, undefined, {signal});
    return {...data, at: Date.now()};
  }, [id]);
  const [, again] = useReducer(count => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(again, 1000);
    return () => clearInterval(timer);
  }, []);
  const {ttl, at} = lease.data ?? {};
  const left = ttl - (Date.now() - at) / 1000;
  // Somebody may have renewed it, so only the member knows that it has ended.
  useEffect(() => {
    if (left > 0 || !lease.data) return undefined;
    const timer = setTimeout(lease.reload, 1000);
    return () => clearTimeout(timer);
  }, [left > 0, at]);
  return html`<span class="mono">${id}</span>
    ${lease.data && html`<span class="quiet"> · ${t('key.left', {time: duration(left)})}</span>`}`;
}
