import {html} from '../lib.js';
import {useSession} from '../api/session.js';
import {inTenant} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {Heading, Notice, Tabs} from '../parts/controls.js';
import {KeyName, Name, nameText} from '../parts/key-name.js';
import {go, link} from '../routes.js';
import {Space} from './top/space.js';
import {Traffic} from './top/traffic.js';

/**
 * @typedef {{tab?: string, prefix?: Uint8Array, of?: string, client?: string, sort?: string, interval?: string,
 *   limit?: string}} View `of` is the other tenant in whose row the prefix was chosen
 */

/**
 * Who causes the load, and what takes the space.
 *
 * @param {{params: View}} props
 */
export default function Page({params}) {
  const session = useSession();
  const tab = params.tab === 'space' ? 'space' : 'traffic';
  const tabs = ['traffic', 'space'].map(id => ({id, title: t(`top.tab.${id}`)}));
  const Tab = tab === 'space' ? Space : Traffic;
  /** @param {string} id */
  const open = id => go('top', {prefix: params.prefix, tab: id === 'space' ? id : undefined}, {replace: true});
  return html`
    <${Heading} title=${t('page.top')} note=${t('top.note')} />
    ${session.known && !session.observes && html`<${Notice} title=${t('top.onlyRoot')} />`}
    ${session.observes && html`
      <${Tabs} label=${t('page.top')} tabs=${tabs} value=${tab} onChange=${open} />
      <${Filter} view=${params} />
      <${Tab} key=${link('top', params)} view=${params} />`}`;
}

/** @param {{view: View}} props */
function Filter({view}) {
  const {prefix, client} = view;
  if (!prefix?.length && !client) return null;
  return html`<p class="row top-filter">
    ${client && html`<span>${t('top.onlyClient')} <strong class="mono"><${Name} text=${client} /></strong></span>`}
    ${prefix?.length ? html`<span>${t('top.onlyPrefix')} <strong><${KeyName} bytes=${prefix} /></strong></span>
      <${KeysLink} view=${view} />` : null}
    <a href=${link('top', {...view, prefix: undefined, of: undefined, client: undefined})}>${t('top.showAll')}</a>
  </p>`;
}

/** Only the administrator can enter another tenant. @param {{view: View}} props */
function KeysLink({view: {prefix, of}}) {
  const session = useSession();
  const keys = link('keys', {prefix});
  if (!of) return html`<a href=${keys}>${t('top.showKeys')}</a>`;
  return session.all && html`<a href=${inTenant(of, keys)}>${t('top.showKeysOf', {name: nameText(of)})}</a>`;
}
