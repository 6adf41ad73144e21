import {html} from '../lib.js';
import {get} from '../api/client.js';
import {t} from '../i18n/text.js';
import {utf8} from '../parts/bytes.js';
import {AsCommand, bothTools} from '../parts/command.js';
import {Heading, Notice} from '../parts/controls.js';
import {Pages} from '../parts/facts.js';
import {Lookup} from '../parts/lookup.js';
import {useRefresh} from '../parts/refresh.js';
import {Empty, State, useResource} from '../parts/state.js';
import {OtherTenantsHint} from '../parts/tenant-switcher.js';
import {go, link} from '../routes.js';
import {LockDetails} from './locks/details.js';
import {LockTable} from './locks/table.js';

const PAGE_SIZE = 50;

/**
 * Names below which keys end in the id of their lease.
 *
 * @param {{params: {from?: string, name?: Uint8Array|string}}} props where the page begins, and the open lock
 */
export default function Page({params}) {
  const {from} = params;
  const name = typeof params.name === 'string' ? utf8(params.name) : params.name;
  const locks = useResource(
    signal => get('api/v1/locks', {continue: from, limit: PAGE_SIZE}, {signal}), [from]);
  useRefresh(locks);
  const close = () => {
    go('locks', {from});
    locks.reload();
  };
  const rest = from || locks.data?.restricted || locks.data?.continue;
  return html`
    <${Heading} title=${t('page.locks')} note=${t('locks.note')} />
    <${Lookup} label=${t('locks.find')} action=${t('locks.show')}
      onFind=${text => go('locks', {from, name: utf8(text)})} />
    <${State} of=${locks} empty=${!rest && html`<${NoLocks} />`}>
      ${page => html`
        ${page.restricted && html`<${Notice} title=${t('locks.restricted')} />`}
        ${page.items.length > 0
          ? html`<${LockTable} locks=${page.items} revision=${locks.revision} from=${from} />`
          : page.continue && html`<p class="quiet">${t('locks.noneHere')}</p>`}
        <${Pages} first=${from && link('locks')} firstText=${t('locks.first')}
          next=${page.continue && link('locks', {from: page.continue})}
          nextText=${t('locks.next')} />`}
    <//>
    ${name && html`<${LockDetails} key=${name.join()} name=${name} onClose=${close} />`}`;
}

function NoLocks() {
  return html`<${Empty} title=${t('locks.none')}>
    <p class="quiet">${t('locks.noneHint')}</p>
    <${AsCommand} commands=${bothTools('lock', 'deploy')} />
    <${OtherTenantsHint} />
  <//>`;
}
