import {html, useState} from '../lib.js';
import {get} from '../api/client.js';
import {useSession} from '../api/session.js';
import {duration, t} from '../i18n/text.js';
import {AsCommand, bothTools} from '../parts/command.js';
import {Button, Heading, Notice, Table} from '../parts/controls.js';
import {Pages} from '../parts/facts.js';
import {Lookup} from '../parts/lookup.js';
import {useNow, useRefresh} from '../parts/refresh.js';
import {Empty, State, useResource} from '../parts/state.js';
import {OtherTenantsHint} from '../parts/tenant-switcher.js';
import {go, link} from '../routes.js';
import {GrantLease} from './leases/grant.js';
import {LeaseDetails} from './leases/details.js';
import {normalized} from './leases/lease.js';
import {FirstKeys, TimeLeft} from './leases/parts.js';

const PAGE_SIZE = 50;

/** @param {{params: {from?: string, id?: string}}} props the first lease of the page, and the open one */
export default function Page({params}) {
  const {from, id} = params;
  const session = useSession();
  const [granting, setGranting] = useState(false);
  const leases = useResource(
    signal => get('api/v1/leases', {continue: from, limit: PAGE_SIZE, keys: true}, {signal}),
    [from]);
  useRefresh(leases);
  const grant = !session.readOnly && !session.full && html`<${Button} kind="primary" icon="plus"
    onClick=${() => setGranting(true)}>${t('leases.grant')}<//>`;
  const close = () => {
    go('leases', {from});
    leases.reload();
  };
  return html`
    <${Heading} title=${t('page.leases')} note=${t('leases.note')}>${grant}<//>
    <${Lookup} label=${t('leases.find')} action=${t('leases.show')}
      onFind=${text => go('leases', {from, id: normalized(text)})} />
    <${State} of=${leases} empty=${!from && !leases.data?.restricted && html`<${NoLeases} />`}>
      ${data => html`<${Leases} page=${data} at=${leases.at} from=${from} />`}
    <//>
    ${granting && html`<${GrantLease} onClose=${() => setGranting(false)}
      onGranted=${granted => go('leases', {from, id: granted})} />`}
    ${id && html`<${LeaseDetails} key=${id} id=${normalized(id)} onClose=${close} />`}`;
}

function NoLeases() {
  return html`<${Empty} title=${t('leases.none')}>
    <p class="quiet">${t('leases.noneHint')}</p>
    <${AsCommand} commands=${bothTools('lease', 'grant', 60)} />
    <${OtherTenantsHint} />
  <//>`;
}

function Leases({page, at, from}) {
  const now = useNow();
  const columns = [
    {title: t('leases.id'), cell: lease => html`
      <a class="mono" href=${link('leases', {from, id: lease.id})}>${lease.id}</a>
      <div class="narrow-keys">${lease.keys.length > 0 && html`<${FirstKeys} lease=${lease} />`}</div>`},
    {title: t('leases.keys'), grow: true, wide: true, cell: lease => html`<${FirstKeys} lease=${lease} />`},
    {title: t('leases.left'), numeric: true, cell: lease => html`
      <${TimeLeft} lease=${lease} at=${at} now=${now} />`},
    {title: t('leases.granted'), numeric: true, wide: true,
      cell: lease => duration(lease.grantedTtl)},
  ];
  return html`
    ${page.restricted && html`<${Notice} title=${t('leases.restricted')} />`}
    <${Table} label=${t('page.leases')} rows=${page.items} rowKey=${lease => lease.id}
      columns=${columns} />
    <${Pages} first=${from && link('leases')} firstText=${t('leases.first')}
      next=${page.continue && link('leases', {from: page.continue})} nextText=${t('leases.next')} />`;
}
