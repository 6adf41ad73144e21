import {html, useState} from '../../lib.js';
import {del, post} from '../../api/client.js';
import {useSession} from '../../api/session.js';
import {duration, t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Notice} from '../../parts/controls.js';
import {Confirm, Dialog} from '../../parts/dialog.js';
import {Facts} from '../../parts/facts.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {useNow, useRefresh} from '../../parts/refresh.js';
import {State, useResource} from '../../parts/state.js';
import {findLease} from './find.js';
import {isId} from './lease.js';
import {KeyList, TimeLeft, keyCount} from './parts.js';

/** One lease with its keys, and what can be done with it. */
export function LeaseDetails({id, onClose}) {
  return html`<${Dialog} title=${t('leases.lease')} onClose=${onClose}>
    ${isId(id)
      ? html`<${Found} id=${id} onRevoked=${onClose} />`
      : html`<${Notice} tone="warn" title=${t('leases.noId', {id})}><p>${t('leases.idWrong')}</p><//>`}
  <//>`;
}

function Found({id, onRevoked}) {
  const lease = useResource(signal => findLease(id, signal), [id]);
  useRefresh(lease);
  if (lease.problem?.code === 'LEASE_NOT_FOUND') return html`<${Notice} tone="warn" title=${t('leases.gone', {id})} />`;
  return html`<${State} of=${lease}>
    ${data => html`<${Lease} lease=${data} at=${lease.at} reload=${lease.reload} onRevoked=${onRevoked} />`}
  <//>`;
}

function Lease({lease, at, reload, onRevoked}) {
  const now = useNow();
  return html`
    <${Facts} rows=${[
      [t('leases.id'), html`<span class="mono">${lease.id}</span>`],
      [t('leases.left'), html`<${TimeLeft} lease=${lease} at=${at} now=${now} />`],
      [t('leases.granted'), duration(lease.grantedTtl)],
      [t('leases.keys'), html`<${KeyList} lease=${lease} />`],
    ]} />
    <${Actions} lease=${lease} reload=${reload} onRevoked=${onRevoked} />`;
}

function Actions({lease, reload, onRevoked}) {
  const session = useSession();
  const [revoking, setRevoking] = useState(false);
  const [problem, setProblem] = useState(null);
  const renew = () => post(`api/v1/leases/${lease.id}/keepalive`).then(
    () => {
      setProblem(null);
      reload();
    }, setProblem);
  return html`
    ${problem && html`<${ProblemNotice} problem=${problem} />`}
    <div class="row">
      ${!session.readOnly && html`
        <${Button} onClick=${renew}>${t('leases.renew')}<//>
        <${Button} kind="danger" onClick=${() => setRevoking(true)}>${t('leases.revoke')}<//>`}
      <${AsCommand} commands=${session.readOnly ? {
        ...bothTools('lease', 'timetolive', lease.id, '--keys'),
        curl: {path: `api/v1/leases/${lease.id}`, query: {keys: true}},
      } : {
        ...bothTools('lease', 'keep-alive', '--once', lease.id),
        curl: {method: 'POST', path: `api/v1/leases/${lease.id}/keepalive`},
      }} />
    </div>
    ${revoking && html`<${Revoke} lease=${lease} onClose=${() => setRevoking(false)}
      onRevoked=${onRevoked} />`}`;
}

/** Shows what disappears with the lease before anything does. */
function Revoke({lease, onClose, onRevoked}) {
  const revoke = async () => {
    await del(`api/v1/leases/${lease.id}`);
    onRevoked();
  };
  return html`<${Confirm} title=${t('leases.revokeTitle')} action=${t('leases.revoke')} danger
      onConfirm=${revoke} onClose=${onClose}>
    ${lease.keys.length > 0
      ? html`<p>${t('leases.revokeKeys', {keys: keyCount(lease)})}</p><${KeyList} lease=${lease} />`
      : html`<p>${t(lease.hidden ? 'leases.hiddenKeys' : 'leases.revokeEmpty')}</p>`}
    <p class="quiet">${t('leases.revokeHint')}</p>
    <${AsCommand} commands=${{
      ...bothTools('lease', 'revoke', lease.id),
      curl: {method: 'DELETE', path: `api/v1/leases/${lease.id}`},
    }} />
  <//>`;
}
