import {html, useRef, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Field, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Effect} from './effect.js';
import {withAdded} from './quorum.js';
import {freeName, isAddress} from './start-command.js';

/**
 * Adds a member to the list. It has to be started afterwards.
 *
 * @param {{members: any[], onAdded: (member: any) => void, onClose: () => void}} props
 */
export function AddMember({members, onAdded, onClose}) {
  const [url, setUrl] = useState('');
  const [learner, setLearner] = useState(true);
  const added = useRef(null);
  const body = {peerUrls: [url], learner};
  const add = async () => {
    const {data} = await post('api/v1/members', body);
    added.current = data;
  };
  const secure = members[0].peerUrls[0]?.startsWith('https:');
  return html`<${Confirm} title=${t('members.add')} action=${t('members.add')}
      disabled=${!isAddress(url)} onConfirm=${add}
      onClose=${() => (added.current ? onAdded(added.current) : onClose())}>
    <${Field} label=${t('members.peerUrl')} value=${url} onInput=${setUrl} autofocus
      placeholder=${`${secure ? 'https' : 'http'}://10.0.0.4:2380`}
      problem=${url && !isAddress(url) ? t('members.urlWrong') : ''}
      hint=${t('members.peerUrlHint')} />
    <label class="choice-row">
      <input type="checkbox" checked=${learner}
        onChange=${event => setLearner(event.target.checked)} />
      <span>${t('members.asLearner')}
        <span class="quiet">${t('members.asLearnerHint')}</span></span>
    </label>
    <${Effect} before=${members} after=${withAdded(members, learner)} />
    ${!learner && members.length % 2 === 1
      && html`<${Notice} title=${t('members.evenNumber')} />`}
    ${isAddress(url) && html`<${AsCommand} commands=${{
      ...bothTools('member', 'add', freeName(members), `--peer-urls=${url}`, ...(learner ? ['--learner'] : [])),
      curl: {method: 'POST', path: 'api/v1/members', body},
    }} />`}
  <//>`;
}
