import {html, useState} from '../../lib.js';
import {del} from '../../api/client.js';
import {useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {nameText} from '../../parts/key-name.js';
import {link} from '../../routes.js';
import {Down} from '../members/down.js';
import {alarmsOf} from './status.js';

/** What is wrong with the data, and how to put it right. */
export function Alarms({status, mayChange, reload}) {
  const [clearing, setClearing] = useState(false);
  const [corrupt, setCorrupt] = useState(false);
  const alarms = alarmsOf(status.errors);
  const full = status.tenantCounts?.full ?? 0;
  if (alarms.length === 0) {
    const {members} = status.cluster;
    if (full > 0) return html`<${Down} members=${members} /><${FullTenants} count=${full} />`;
    // Green would say that all is well.
    return members.some(member => member.name && !member.state)
      ? html`<${Down} members=${members} /><p class="quiet">${t('maintenance.noAlarms')}</p>`
      : html`<${Notice} tone="good" title=${t('maintenance.noAlarms')} />`;
  }
  const name = id => nameText(status.cluster.members.find(member => member.id === id)?.name || id);
  const kinds = [...new Set(alarms.map(({alarm}) => alarm))];
  const own = alarms.filter(({ofCluster}) => !ofCluster).map(({alarm}) => alarm);
  return html`
    <div class="stack">
      ${kinds.map(kind => {
        const raisedBy = alarms.filter(({alarm}) => alarm === kind).map(({member}) => name(member));
        return html`<${Notice} tone="bad" title=${t(`maintenance.alarm.${kind}`)}>
          ${!status.tenant && html`<p>${t('maintenance.raisedBy', {names: raisedBy.join(', ')})}</p>`}
          ${own.includes(kind)
            ? html`<ol class="steps">${t(`maintenance.steps.${kind}`).split('\n').map(step => html`<li>${step}</li>`)}</ol>`
            : html`<p>${t('maintenance.ofCluster')}</p>`}
        <//>`;
      })}
      ${own.length > 0 && html`<div class="row">
        ${mayChange && html`<${Button} onClick=${() => setClearing(true)}>${t('maintenance.clear')}<//>`}
        <${AsCommand} commands=${{
          ...bothTools('alarm', 'disarm'),
          // That of etcdctl always clears CORRUPT too.
          ...(own.includes('CORRUPT') && {etcdctl: undefined}),
          curl: {method: 'DELETE', path: 'api/v1/alarms'},
        }} />
      </div>`}
      ${full > 0 && html`<${FullTenants} count=${full} />`}
    </div>
    ${clearing && html`<${Confirm} title=${t('maintenance.clearTitle')} action=${t('maintenance.clear')}
        danger=${corrupt} disabled=${!corrupt && own.every(kind => kind === 'CORRUPT')}
        onConfirm=${() => del('api/v1/alarms', {query: corrupt ? {corrupt} : {}})} onClose=${() => {
          setClearing(false);
          setCorrupt(false);
          reload();
        }}>
      <p>${t('maintenance.clearHint')}</p>
      ${own.includes('CORRUPT') && html`<label class="check"><input type="checkbox" checked=${corrupt}
        onChange=${event => setCorrupt(event.target.checked)} /> ${t('maintenance.clearCorrupt')}</label>`}
    <//>`}`;
}

/** Each tenant has its own alarms, which are not among those of the cluster. */
function FullTenants({count}) {
  const session = useSession();
  return html`<${Notice} tone="warn" title=${t('maintenance.fullTenants', {count})}>
    ${' '}${session.observes && html`<a href=${link('tenants')}>${t('page.tenants')}</a>`}
  <//>`;
}
