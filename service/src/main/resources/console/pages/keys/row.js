import {html} from '../../lib.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Badge} from '../../parts/controls.js';
import {Icon} from '../../parts/icons.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {addressOf, crumbsOf, keyAddress} from './place.js';

export function RowTitles() {
  return html`<div class="key-row titles" aria-hidden="true">
    <span></span><span>${t('keys.name')}</span>
    <span class="numeric">${t('keys.size')}</span><span class="numeric">${t('keys.revision')}</span>
  </div>`;
}

/** A folder or a key, named from the last folder of the prefix on. */
export function Row({place, entry, changed}) {
  if (!entry) return html`<a class="key-row waiting" href=${addressOf(place)} aria-label=${t('parts.loading')}></a>`;
  const {folder, name, size, revision, lease} = entry;
  const known = place.prefix.length - crumbsOf(place.prefix, place.delimiter).rest.length;
  const href = folder ? addressOf(place, {prefix: name}) : keyAddress(name, place.revision);
  return html`<a class="key-row" href=${href} title=${nameText(name.subarray(0, 2048)) + (name.length > 2048 ? '…' : '')}>
    <${Icon} name=${folder ? 'keys' : 'file'} />
    <span class="name">
      <${KeyName} bytes=${name.subarray(known)} />
      ${lease && html`<${Badge}>${t('keys.lease')}<//>`}
      ${changed && html`<i class="changed" role="img" aria-label=${t('keys.changed')}></i>`}
    </span>
    <span class="numeric size">${!folder && bytes(size)}</span>
    <span class="numeric revision">${!folder && number(revision)}</span>
  </a>`;
}
