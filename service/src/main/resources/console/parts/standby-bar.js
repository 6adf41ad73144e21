import {html} from '../lib.js';
import {health} from '../api/health.js';
import {moveOf, standbyOf, stateOf, toneOf} from '../api/standby.js';
import {useStore} from '../api/store.js';
import {bytes, duration, language, t} from '../i18n/text.js';
import {Notice} from './controls.js';
import {rich} from './rich-text.js';
import {escaped} from './unseen.js';

/** Says on every page of a standby what it copies, and how far behind it is. */
export function StandbyBar() {
  const {status, problem} = useStore(health);
  const standby = standbyOf(status);
  // An old lag would be taken for the present one.
  if (!standby || problem) return null;
  const move = moveOf(status);
  if (move) return html`<${Notice} title=${t(`standby.moved.${move.place}`, move)}><p>${t('standby.copy')}</p><//>`;
  const state = stateOf(standby);
  const primary = html`<span class="mono">${escaped(standby.primary).replaceAll(',', ', ')}</span>`;
  const command = html`<code>metastore standby ${state === 'sealed' ? 'switch' : 'follow'}</code>`;
  // A reader of the screen is not told every new figure.
  return html`<${Notice} tone=${toneOf(standby)} title=${rich('standby.title', {primary})}>
    <p><span aria-live="off">${progress(standby)}</span>${' '}
      ${rich(`standby.${state}`, {command, reason: standby.obstacle})}</p>
  <//>`;
}

/** @param {import('../api/standby.js').Standby} standby */
function progress({mode, loadedBytes, baseBytes, following, yielded, sealed, lagSeconds, lagRevisions}) {
  if (mode === 'loading') {
    return baseBytes > 0 && t('standby.loaded', {loaded: bytes(loadedBytes), all: bytes(baseBytes)});
  }
  if (yielded || sealed) return false;
  const time = lagSeconds >= 10 ? duration(lagSeconds)
    : lagSeconds.toLocaleString(language, {style: 'unit', unit: 'second', maximumFractionDigits: 1});
  // Without the follower, nobody knows the revision of the primary.
  return following ? t('standby.lag', {time, count: lagRevisions}) : t('standby.age', {time});
}
