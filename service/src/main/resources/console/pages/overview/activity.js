import {html, useState} from '../../lib.js';
import {useSession} from '../../api/session.js';
import {bytes, number, t} from '../../i18n/text.js';
import {Chart} from '../../parts/chart.js';
import {Select} from '../../parts/controls.js';
import {nameText} from '../../parts/key-name.js';
import {boundText, millisText} from '../../parts/millis.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {spanOf} from '../../parts/scale.js';
import {link} from '../../routes.js';

const short = value => (value < 10_000 ? number(value) : `${number(value / 1000)}k`);

const RATE = {figure: value => `${number(value, value < 10 ? 1 : 0)}/s`, scale: short, least: 10};
const DURATION = {figure: boundText, scale: millisText, least: 20};
const COUNT = {figure: value => number(value), scale: short, least: 10};
const SIZE = {figure: bytes, scale: bytes, least: 2 ** 20, binary: true};

/** What this member does. Other members have figures of their own. */
export function Activity({status, figures, problem}) {
  const session = useSession();
  const [minutes, setMinutes] = useState('60');
  const {samples = [], intervalMillis = 0, member = status.member.id} = figures ?? {};
  const own = status.cluster.members.find(({id}) => id === member);
  const end = samples.at(-1)?.unixMillis ?? Date.now();
  const span = spanOf(end - (samples[0]?.unixMillis ?? end), Number(minutes) * 60_000);
  const chart = (title, name, unit, note) => html`<${Chart} title=${title} unit=${unit} note=${note}
    time=${{end, span, gap: 3.5 * intervalMillis}}
    points=${samples.filter(sample => name in sample).map(sample => ({at: sample.unixMillis, value: sample[name]}))} />`;
  const periods = ['60', '15', '5'].map(value => ({value, text: t(`overview.last.${value}`)}));
  return html`<section class="section">
    <header class="section-head wrapping">
      <h2>${t('overview.activity')} <small>${status.cluster.members.length > 1
        && t('overview.measuredAt', {name: nameText(own?.name ?? '')})}</small></h2>
      ${session.all && html`<a href=${link('top')}>${t('overview.whoCauses')}</a>`}
      <${Select} quiet label=${t('overview.period')} value=${minutes} options=${periods} onChange=${setMinutes} />
    </header>
    ${problem && html`<${ProblemNotice} problem=${problem} />`}
    <div class="charts">
      ${chart(t('overview.writes'), 'writesPerSecond', RATE)}
      ${chart(t('overview.reads'), 'readsPerSecond', RATE)}
      ${chart(t('overview.response'), 'responseMillis', DURATION, t('overview.response.note'))}
      ${chart(t('overview.fsync'), 'syncMillis', DURATION, t('overview.fsync.note'))}
      ${chart(t('overview.watchers'), 'watchers', COUNT)}
      ${chart(t('page.leases'), 'leases', COUNT)}
      ${chart(t('overview.connections'), 'connections', COUNT)}
      ${chart(t('overview.size'), 'dataBytes', SIZE)}
    </div>
  </section>`;
}
