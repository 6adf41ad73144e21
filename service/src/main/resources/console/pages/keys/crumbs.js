import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {KeyName} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';
import {addressOf, crumbsOf} from './place.js';

/**
 * The folders above a prefix or a key, each a link.
 *
 * @param {{place: import('./place.js').Place, last?: any}} props `last` stands behind the folders
 *   in place of the rest of the prefix
 */
export function Crumbs({place, last}) {
  const {folders, rest} = crumbsOf(place.prefix, place.delimiter);
  const separator = html`<span class="separator">${escaped(place.delimiter)}</span>`;
  return html`<div class="crumbs" role="navigation" aria-label=${t('keys.path')}>
    <a href=${addressOf(place, {prefix: new Uint8Array()})}>${t('keys.all')}</a>
    ${folders.map(({name, prefix}, at) => html`
      ${name.length > 0 && html`<a href=${addressOf(place, {prefix})}
        aria-current=${at === folders.length - 1 && !rest.length && !last ? 'location' : undefined}
        ><${KeyName} bytes=${name} /></a>`}${separator}`)}
    ${last ?? (rest.length > 0 && html`<${KeyName} bytes=${rest} /><span class="quiet">…</span>`)}
  </div>`;
}
