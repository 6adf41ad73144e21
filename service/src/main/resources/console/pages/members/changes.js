import {html} from '../../lib.js';
import {del, post} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {memberText} from '../../parts/key-name.js';
import {noteRemoval, servesPage} from '../../parts/removed-member.js';
import {Effect} from './effect.js';
import {withPromoted, withoutMember} from './quorum.js';

/** Changes of one member. Each dialog gets `members`, `member` and `onClose`. */

export function Remove({members, member, onClose}) {
  const path = `api/v1/members/${member.id}`;
  const remove = async () => {
    await del(path);
    noteRemoval(member.id);
  };
  return html`<${Confirm} title=${t('members.removeTitle', {name: memberText(member)})}
      action=${t('members.remove')} danger typeToConfirm=${memberText(member)}
      onConfirm=${remove} onClose=${onClose}>
    <${Effect} before=${members} after=${withoutMember(members, member.id)} />
    <p>${t(member.state?.role === 'leader' ? 'members.removeLeader' : 'members.removeHint')}</p>
    ${servesPage(member.id) && html`<${Notice} tone="warn" title=${t('members.removeOwn')} />`}
    <${AsCommand} commands=${{
      ...bothTools('member', 'remove', member.id),
      curl: {method: 'DELETE', path},
    }} />
  <//>`;
}

export function Promote({members, member, onClose}) {
  const path = `api/v1/members/${member.id}/promote`;
  const behind = member.state?.entriesBehind;
  return html`<${Confirm} title=${t('members.promoteTitle', {name: memberText(member)})}
      action=${t('members.promote')} onConfirm=${() => post(path)} onClose=${onClose}>
    <${Effect} before=${members} after=${withPromoted(members, member.id)} />
    <p>${t('members.promoteHint')}</p>
    ${behind > 0 && html`<${Notice} title=${t('members.stillBehind', {count: behind})} />`}
    <${AsCommand} commands=${{
      ...bothTools('member', 'promote', member.id),
      curl: {method: 'POST', path},
    }} />
  <//>`;
}

export function MoveLeader({member, onClose}) {
  const body = {member: member.id};
  return html`<${Confirm} title=${t('members.leadTitle', {name: memberText(member)})}
      action=${t('members.lead')} onConfirm=${() => post('api/v1/leader', body)} onClose=${onClose}>
    <p>${t('members.leadHint')}</p>
    <${AsCommand} commands=${{
      ...bothTools('move-leader', member.id),
      curl: {method: 'POST', path: 'api/v1/leader', body},
    }} />
  <//>`;
}
