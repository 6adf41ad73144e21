import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Notice} from '../../parts/controls.js';
import {memberText} from '../../parts/key-name.js';
import {rich} from '../../parts/rich-text.js';

/**
 * MetaStore's version of a member, and that of etcd. 
 *
 * @param {{program: {version: string}, version: string}} state
 */
export const versionOf = ({program, version}) => t('members.version', {version: program.version, etcd: version});

/**
 * Says that an upgrade is not finished, and what is next.
 *
 * @typedef {{id: string, name: string, state?: {program: {highestLevel: number}}}} Member
 * @param {{cluster: {members: Member[], level: number, targetLevel: number}}} status
 */
export function Upgrade({cluster: {members, level, targetLevel}}) {
  if (!(targetLevel > level)) return null;
  const names = members.filter(({state}) => (state?.program.highestLevel ?? 0) < targetLevel)
    .map(memberText).join(', ');
  const command = html`<code>metastore upgrade finish</code>`;
  return html`<${Notice} title=${t('members.upgrade', {level, targetLevel})}>
    <p>${names ? rich('members.upgradeWaits', {names, command}) : rich('members.upgradeReady', {command})}</p>
  <//>`;
}
