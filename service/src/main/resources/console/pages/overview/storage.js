import {html} from '../../lib.js';
import {hasFinding} from '../../api/health.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Meter} from '../../parts/controls.js';
import {link} from '../../routes.js';

/** How much data there is, and how much more there may be. `brief` shows only that. */
export function Storage({status, figures, brief = false}) {
  const {dataBytes, dataBytesInUse, expandedBytes, quotaBytes} = status.member;
  const compacted = status.compactRevision;
  const revisions = [
    [t('overview.revision'), status.revision, number],
    [t('overview.compacted'), compacted > 0 ? compacted : undefined, number],
  ];
  const facts = status.tenant ? revisions : [
    [t('overview.keys'), figures?.keys, number],
    ...revisions,
    [t('overview.reclaimable'), dataBytes - dataBytesInUse, bytes],
    [t('overview.diskFree'), figures?.diskFreeBytes, bytes],
  ];
  if (expandedBytes > dataBytesInUse) facts.unshift([t('overview.expanded'), expandedBytes, bytes]);
  const limited = quotaBytes > 0;
  return html`<section class="section">
    <h2>${t('overview.storage')}</h2>
    <p class="used"><strong class="figure">${bytes(dataBytes)}</strong>
      ${limited && html`<span class="quiet">${t('overview.ofQuota', {quota: bytes(quotaBytes)})}</span>`}</p>
    ${limited && html`<${Meter} value=${dataBytesInUse} max=${quotaBytes} label=${t('overview.storage')} />`}
    ${!brief && hasFinding(status, 'ALMOST_FULL')
      && html`<p class="warn"><a href=${link('maintenance')}>${t('overview.makeSpace')}</a></p>`}
    ${!brief && html`<dl class="storage-facts">${facts.map(([name, value, format]) => html`
      <div><dt>${name}</dt><dd>${value === undefined ? '–' : format(value)}</dd></div>`)}
    </dl>`}
  </section>`;
}
