import {html} from '../../lib.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Badge, Button, Table} from '../../parts/controls.js';
import {ActionsTitle} from '../../parts/facts.js';
import {Name} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';
import {Behind, Troubles} from '../overview/members.js';
import {DownSince} from '../overview/timeline.js';
import {versionOf} from './upgrade.js';

/**
 * @param {{members: any[], events?: any[], mayChange: boolean, onOpen: (dialog: string, member: any) => void}}
 *   props
 */
export function MemberTable({members, events, mayChange, onOpen}) {
  const columns = [
    {title: t('members.member'), cell: member => html`
      <strong>${member.name ? html`<${Name} text=${member.name} />` : t('members.unnamed')}</strong>
      <div class="quiet mono member-id">${member.id}</div>
      <div class="quiet member-url"><${Url} url=${escaped(member.clientUrls[0] ?? '')} /></div>
      <${Troubles} member=${member} />`},
    {title: t('members.role'), cell: member => html`
      <div class="member-role"><${Role} member=${member} events=${events} /></div>`},
    {title: t('members.addresses'), wide: true, grow: true, cell: member => html`
      <${Addresses} member=${member} />`},
    ...(members.some(({state}) => state && state.leaderPriority !== 1) ? [{title: t('members.priority'), numeric: true, wide: true,
      cell: ({state}) => (state ? number(state.leaderPriority) : '–')}] : []),
    {title: t('members.behind'), numeric: true, wide: true,
      cell: ({state}) => (state ? html`<${Behind} state=${state} />` : '–')},
    {title: t('members.size'), numeric: true, wide: true,
      cell: ({state}) => (state ? bytes(state.dataBytes) : '–')},
    ...(mayChange && (members.length > 1 || !members[0].name) ? [{title: html`<${ActionsTitle} />`, numeric: true, cell: member => html`
      <${Actions} member=${member} only=${members.length === 1} onOpen=${onOpen} />`}] : []),
  ];
  return html`<${Table} label=${t('page.members')} rows=${members} rowKey=${member => member.id}
    columns=${columns} />`;
}

/** A line may end before the port, but not within it. */
function Url({url}) {
  const port = /:\d+$/.exec(url)?.[0] ?? '';
  return html`${url.slice(0, url.length - port.length)}<span class="port">${port}</span>`;
}

function Role({member, events}) {
  if (!member.state) {
    return html`
      ${member.name ? html`<${Badge} tone="bad">${t('members.noResponse')}<//>`
        : html`<${Badge} tone="warn">${t('members.notStarted')}<//>`}
      <${DownSince} events=${events} id=${member.id} />
      ${member.learner && html`<div class="quiet member-version">${t('members.role.learner')}</div>`}`;
  }
  const {role} = member.state;
  const tone = role === 'leader' ? 'accent' : 'quiet';
  return html`<${Badge} tone=${tone}>${t(`members.role.${role}`)}<//>
    <div class="quiet member-version">${versionOf(member.state)}</div>`;
}

/** Where clients and members reach it. */
function Addresses({member}) {
  return html`
    <div>${escaped(member.clientUrls.join(', ')) || '–'}</div>
    <div class="quiet">${t('members.peers')} ${escaped(member.peerUrls.join(', '))}</div>`;
}

function Actions({member, only, onOpen}) {
  const role = member.state?.role;
  const button = (dialog, text, kind = 'plain') => html`
    <${Button} kind=${kind} onClick=${() => onOpen(dialog, member)}>${text}<//>`;
  return html`<span class="member-actions">
    ${!member.name && button('start', t('members.start'))}
    ${member.name && member.learner && button('promote', t('members.promote'))}
    ${role === 'follower' && button('lead', t('members.lead'))}
    ${!only && button('remove', t('members.remove'), 'quiet')}
  </span>`;
}
