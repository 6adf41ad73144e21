import {html, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {duration, t} from '../../i18n/text.js';
import {Field} from '../../parts/controls.js';
import {AsCommand} from '../../parts/command.js';
import {Confirm} from '../../parts/dialog.js';
import {isId, normalized} from './lease.js';

/** Asks for the time to live. @param {{onGranted: (id: string) => void, onClose: () => void}} props */
export function GrantLease({onGranted, onClose}) {
  const [ttl, setTtl] = useState('60');
  const [id, setId] = useState('');
  const seconds = /^\d{1,10}$/.test(ttl) ? Number(ttl) : 0;
  const wrongId = id !== '' && !isId(normalized(id));
  const body = {ttl: seconds, ...(id && {id: normalized(id)})};
  const grant = async () => {
    const {data} = await post('api/v1/leases', body);
    onGranted(data.id);
  };
  const args = ['lease', 'grant', seconds];
  return html`<${Confirm} title=${t('leases.grant')} action=${t('leases.grantAction')}
      disabled=${seconds === 0 || wrongId} onConfirm=${grant} onClose=${onClose}>
    <${Field} label=${t('leases.ttl')} value=${ttl} onInput=${setTtl} inputmode="numeric" autofocus
      problem=${seconds === 0 ? t('leases.ttlWrong') : ''} hint=${duration(seconds)} />
    <${Field} label=${t('leases.ownId')} value=${id} onInput=${setId}
      problem=${wrongId ? t('leases.idWrong') : ''} hint=${t('leases.ownIdHint')} />
    <${AsCommand} commands=${{
      ...(!id && {metastore: args, etcdctl: args}),
      curl: {method: 'POST', path: 'api/v1/leases', body},
    }} />
  <//>`;
}
