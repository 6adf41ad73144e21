import {html, useState} from '../../lib.js';
import {del} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {nameText} from '../../parts/key-name.js';
import {Down} from '../members/down.js';
import {alarmsOf} from './status.js';

/** What is wrong with the data, and how to put it right. */
export function Alarms({status, mayChange, reload}) {
  const [clearing, setClearing] = useState(false);
  const [corrupt, setCorrupt] = useState(false);
  const alarms = alarmsOf(status.errors);
  if (alarms.length === 0) {
    // Green would say that all is well.
    const {members} = status.cluster;
    return members.some(member => member.name && !member.state)
      ? html`<${Down} members=${members} /><p class="quiet">${t('maintenance.noAlarms')}</p>`
      : html`<${Notice} tone="good" title=${t('maintenance.noAlarms')} />`;
  }
  const name = id => nameText(status.cluster.members.find(member => member.id === id)?.name || id);
  const kinds = [...new Set(alarms.map(({alarm}) => alarm))];
  return html`
    <div class="stack">
      ${kinds.map(kind => {
        const raisedBy = alarms.filter(({alarm}) => alarm === kind).map(({member}) => name(member));
        return html`<${Notice} tone="bad" title=${t(`maintenance.alarm.${kind}`)}>
          ${!status.tenant && html`<p>${t('maintenance.raisedBy', {names: raisedBy.join(', ')})}</p>`}
          <ol class="steps">${t(`maintenance.steps.${kind}`).split('\n').map(step =>
            html`<li>${step}</li>`)}</ol>
        <//>`;
      })}
      <div class="row">
        ${mayChange && html`<${Button} onClick=${() => setClearing(true)}>${t('maintenance.clear')}<//>`}
        <${AsCommand} commands=${{
          ...bothTools('alarm', 'disarm'),
          // That of etcdctl always clears CORRUPT too.
          ...(kinds.includes('CORRUPT') && {etcdctl: undefined}),
          curl: {method: 'DELETE', path: 'api/v1/alarms'},
        }} />
      </div>
    </div>
    ${clearing && html`<${Confirm} title=${t('maintenance.clearTitle')} action=${t('maintenance.clear')}
        danger=${corrupt} disabled=${!corrupt && kinds.every(kind => kind === 'CORRUPT')}
        onConfirm=${() => del('api/v1/alarms', {query: corrupt ? {corrupt} : {}})} onClose=${() => {
          setClearing(false);
          setCorrupt(false);
          reload();
        }}>
      <p>${t('maintenance.clearHint')}</p>
      ${kinds.includes('CORRUPT') && html`<label class="check"><input type="checkbox" checked=${corrupt}
        onChange=${event => setCorrupt(event.target.checked)} /> ${t('maintenance.clearCorrupt')}</label>`}
    <//>`}`;
}
