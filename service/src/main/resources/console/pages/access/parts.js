import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Pages} from '../../parts/facts.js';
import {State} from '../../parts/state.js';
import {link} from '../../routes.js';

export const Back = () =>
  html`<p class="back"><a href=${link('access')}>← ${t('page.access')}</a></p>`;

/**
 * Users or roles by pages.
 *
 * @param {{kind: 'users'|'roles', of: any, params: any, action?: any, none: string,
 *   children?: any}} props children show the items
 */
export function List({kind, of, params, action, none, children}) {
  const to = from => link('access', {...params, [kind]: from});
  const empty = html`<p class="quiet">${none}</p>`;
  return html`<section class="section named">
    <header class="section-head"><h2>${t(`access.${kind}`)}</h2>${action}</header>
    <${State} of=${of} empty=${params.find ? html`<p class="quiet">${t('access.noneFound')}</p>` : empty}>
      ${({items, next}) => html`
        ${children(items)}
        <${Pages} first=${params[kind] && to(undefined)} firstText=${t('access.first')}
          next=${next && to(next)} nextText=${t('access.next')} />`}
    <//>
  </section>`;
}
