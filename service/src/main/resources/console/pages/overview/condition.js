import {html} from '../../lib.js';
import {troublesOf} from '../../api/health.js';
import {session} from '../../api/session.js';
import {moveOf, standbyOf, toneOf} from '../../api/standby.js';
import {sentences, t} from '../../i18n/text.js';
import {Icon} from '../../parts/icons.js';
import {memberText} from '../../parts/key-name.js';
import {link} from '../../routes.js';
import {isHeldBack} from '../tenants/selection.js';
import {percentNearQuota} from './quota.js';

/**
 * What an operator has to know first.
 *
 * @returns {{tone: 'good'|'warn'|'bad', title: string, text: string, page?: string}}
 */
export function conditionOf(status) {
  const {members, leader} = status.cluster;
  const voters = members.filter(member => !member.learner);
  // A learner without a name has not been started yet.
  const silent = members.filter(member => !member.state && (member.name || !member.learner));
  const quorum = Math.floor(voters.length / 2) + 1;
  const sick = members.filter(member => troublesOf(member).length > 0);
  const troubles = sentences(...sick.flatMap(member =>
    troublesOf(member).map(trouble => t('overview.trouble', {name: memberText(member), trouble}))));
  const spare = voters.filter(member => member.state && !sick.includes(member)).length - quorum;
  const alarm = ['CORRUPT', 'NOSPACE'].find(name =>
    status.errors.some(error => error.includes(name)));
  if (alarm) {
    const text = sentences(t(`overview.${alarm}.advice`), alarm === 'NOSPACE' && historyText(status));
    return {tone: 'bad', title: t(`overview.${alarm}`), text, page: 'maintenance'};
  }
  if (!leader) {
    return {tone: 'bad', title: t('overview.noLeader'), text: sentences(troubles, t('overview.noLeader.advice', {quorum}))};
  }
  const short = members.filter(member => member.state?.shortOfSpace);
  const shortage = short.length > 0 && t('overview.diskFull', {names: namesOf(short), count: short.length});
  if (shortage && voters.filter(member => member.state && !short.includes(member)).length < quorum) {
    return {tone: 'bad', title: shortage, text: t('overview.diskFull.advice'), page: 'maintenance'};
  }
  const blocked = blockedTenants(status);
  if (blocked?.tone === 'bad') return blocked;
  if (silent.length > 0) {
    return {
      tone: 'warn', title: t('overview.silent', {names: namesOf(silent), count: silent.length}),
      text: sentences(troubles, spareText(spare)), page: 'members',
    };
  }
  if (shortage && sick.every(member => short.includes(member))) {
    return {tone: 'warn', title: shortage, text: sentences(troubles, t('overview.diskFull.others')), page: 'members'};
  }
  if (sick.length > 0) {
    return {
      tone: spare < 0 ? 'bad' : 'warn', title: t('overview.sick', {names: namesOf(sick), count: sick.length}),
      text: sentences(troubles, spare >= 0 && spareText(spare)), page: session.all ? 'top' : 'members',
    };
  }
  if (blocked) return blocked;
  const percent = percentNearQuota(status);
  if (percent > 0) {
    return {
      tone: 'warn', title: t('overview.almostFull', {percent}),
      text: sentences(t('overview.almostFull.advice'), historyText(status)), page: 'maintenance',
    };
  }
  const ofMembers = voters.length === 1
    ? t('overview.single') : sentences(t('overview.all', {count: voters.length}), spareText(spare));
  const respond = status.tenant ? t('tenant.served') : ofMembers;
  const standby = standbyOf(status);
  const move = standby && moveOf(status);
  if (move) return {tone: 'warn', title: t(`standby.moved.${move.place}`, move), text: t('standby.copy')};
  const tone = standby ? toneOf(standby) : 'info';
  if (tone !== 'info') return {tone, title: t('overview.notFollowing'), text: respond};
  if (isHeldBack(status.own?.load)) return {tone: 'warn', title: t('tenants.mark.limited'), text: t('tenants.about.limited')};
  return {tone: 'good', title: t('overview.healthy'), text: respond};
}

/**
 * The tenants that cannot write. In a standby, it is as it should be that they are standbys too.
 *
 * @returns {ReturnType<typeof conditionOf>|undefined}
 */
function blockedTenants(status) {
  const {full = 0, standby = 0, left_behind: left = 0, awaiting_data: awaiting = 0} = status.tenantCounts ?? {};
  const standbys = standbyOf(status) ? 0 : standby;
  // A standby can be full, too.
  const count = Math.min(full + standbys + awaiting, status.tenantCounts?.all ?? 0);
  if (count === 0) return undefined;
  const text = sentences(
    left > 0 && t('overview.tenants.left', {count: left}),
    standbys > left && t('overview.tenants.standby', {count: standbys - left}),
    full > 0 && t('overview.tenants.full', {count: full}),
    awaiting > 0 && t('overview.tenants.awaiting', {count: awaiting}));
  return {tone: left > 0 ? 'bad' : 'warn', title: t('overview.tenants', {count}), text, page: session.observes ? 'tenants' : undefined};
}

const namesOf = members => new Intl.ListFormat(document.documentElement.lang).format(members.map(memberText));

const historyText = ({member: {historyPercent: percent}}) =>
  sentences(percent !== undefined && t('overview.history', {percent}), t('overview.retention'));

const spareText = spare =>
  spare > 0 ? t('overview.spare', {count: spare}) : t('overview.noSpare');

export function Condition({status}) {
  const {tone, title, text, page} = conditionOf(status);
  return html`<header class=${`condition ${tone}`}>
    <span class="sign"><${Icon} name=${tone} /></span>
    <div>
      <h1 tabindex="-1">${title}</h1>
      <p class="quiet">${text} ${page && html`<a href=${link(page)}>${t(`page.${page}`)}</a>`}</p>
    </div>
  </header>`;
}
