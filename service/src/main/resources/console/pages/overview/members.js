import {html} from '../../lib.js';
import {troublesOf} from '../../api/health.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Badge, Table} from '../../parts/controls.js';
import {Name} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';
import {versionOf} from '../members/upgrade.js';
import {DownSince} from './timeline.js';

/** More entries than this are a delay that somebody may notice. */
const BEHIND_MAX = 1_000;

const roundTrip = micros => `${number(micros / 1000, micros < 10_000 ? 1 : 0)} ms`;

function Role({member, events}) {
  if (!member.state && !member.name) return html`<${Badge} tone="warn">${t('overview.notStartedBadge')}<//>`;
  if (!member.state) {
    return html`<${Badge} tone="bad">${t('overview.noResponse')}<//><${DownSince} events=${events} id=${member.id} />`;
  }
  const {role} = member.state;
  return html`<${Badge} tone=${role === 'leader' ? 'accent' : 'quiet'}>${t(`overview.${role}`)}<//>`;
}

/** Marks a member that cannot do its work, with the reasons. */
export function Troubles({member}) {
  const troubles = troublesOf(member);
  if (troubles.length === 0 && member.state?.shortOfSpace) {
    return html`<div class="troubles"><${Badge} tone="bad">${t('overview.diskFullBadge')}<//></div>`;
  }
  return troubles.length > 0 && html`<div class="troubles"><${Badge} tone="bad">${t('overview.sickBadge')}<//>
    ${' '}${escaped(troubles.join('; '))}</div>`;
}

/** Nobody is before the leader, but its answer may be older than the one it is compared with. */
export function Behind({state: {role, entriesBehind: entries}}) {
  if (role === 'leader') return '–';
  return html`<span class=${entries > BEHIND_MAX ? 'warn' : ''}>${number(entries)}</span>`;
}

export function Members({status, events}) {
  const own = status.member.id;
  const known = show => member => (member.state ? show(member.state) : '–');
  const columns = [
    {title: t('overview.member'), grow: true, cell: member => html`
      <strong><${Name} text=${member.name || member.id} /></strong>
      ${member.id === own && html`<span class="quiet"> ${t('overview.thisMember')}</span>`}
      <${Troubles} member=${member} />`},
    {title: t('overview.role'), cell: member => html`<${Role} member=${member} events=${events} />`},
    {title: t('overview.behind'), numeric: true, wide: true,
      cell: known(state => html`<${Behind} state=${state} />`)},
    {title: t('overview.size'), numeric: true, cell: known(state => bytes(state.dataBytes))},
    {title: t('overview.roundTrip'), numeric: true, wide: true,
      cell: member => (member.id === own ? '–' : known(state => roundTrip(state.roundTripMicros))(member))},
    {title: t('overview.version'), numeric: true, wide: true, cell: known(versionOf)},
  ];
  return html`<${Table} label=${t('page.members')} rows=${status.cluster.members}
    rowKey=${member => member.id} columns=${columns} />`;
}
