import {html} from '../lib.js';
import {health} from '../api/health.js';
import {useEvents, useFigures} from '../api/recent.js';
import {useSession} from '../api/session.js';
import {useStore} from '../api/store.js';
import {t} from '../i18n/text.js';
import {ContinuousBackup} from '../parts/continuous-backup.js';
import {State} from '../parts/state.js';
import {link} from '../routes.js';
import {Upgrade} from './members/upgrade.js';
import {Activity} from './overview/activity.js';
import {Condition} from './overview/condition.js';
import {Members} from './overview/members.js';
import {Storage} from './overview/storage.js';
import {Timeline} from './overview/timeline.js';

/** Is the cluster healthy, what does it do, and what has happened to it? */
export default function Page() {
  const {status, problem} = useStore(health);
  const session = useSession();
  const {figures, problem: noFigures} = useFigures();
  const events = useEvents();
  // A member that does not respond at all is reported once, above the page.
  const state = {data: status ?? undefined, problem: status ? null : problem};
  return html`<${State} of=${state}>${data => html`
    <${Condition} status=${data} />
    <${Upgrade} cluster=${data.cluster} />
    <${Members} status=${data} events=${events.items} />
    <${Activity} status=${data} figures=${figures} problem=${!problem && noFigures} />
    <${Timeline} ...${events} problem=${!problem && events.problem} />
    ${session.observes && !problem && html`<${ContinuousBackup}>
      <p><a href=${link('maintenance')}>${t('continuous.howTo')}</a></p>
    <//>`}
    <${Storage} status=${data} figures=${figures} />`}
  <//>`;
}
