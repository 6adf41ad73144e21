import {html} from '../lib.js';
import {readStatus} from '../api/health.js';
import {useSession} from '../api/session.js';
import {t} from '../i18n/text.js';
import {AsCommand} from '../parts/command.js';
import {ContinuousBackup} from '../parts/continuous-backup.js';
import {Heading} from '../parts/controls.js';
import {useRefresh} from '../parts/refresh.js';
import {State, useResource} from '../parts/state.js';
import {Alarms} from './maintenance/alarms.js';
import {Backup} from './maintenance/backup.js';
import {History} from './maintenance/history.js';
import {Indexes} from './maintenance/indexes.js';
import {Space} from './maintenance/space.js';
import {Storage} from './overview/storage.js';

/** What keeps a cluster healthy over the years. */
export default function Page() {
  const session = useSession();
  const mayChange = session.all && !session.readOnly;
  // Nothing can be written while the data differs, but what ends this is possible. A standby has its own alarms and files.
  const mayRepair = session.all && ['', 'corrupt', 'standby'].includes(session.reason);
  // Their list is a linearizable read.
  const seesIndexes = session.observes && !['corrupt', 'leader', 'learner'].includes(session.reason);
  const state = useResource(readStatus);
  useRefresh(state);
  return html`
    <${Heading} title=${t('page.maintenance')} />
    <${State} of=${state}>
      ${status => html`
        <${Alarms} status=${status} mayChange=${mayRepair} reload=${state.reload} />
        ${status.tenant
          ? html`<${Storage} status=${status} brief />`
          : html`<${Space} status=${status} mayChange=${mayRepair} reload=${state.reload} />`}
        <${History} status=${status} mayChange=${mayChange} reload=${state.reload} />
        ${seesIndexes && html`<${Indexes} mayChange=${mayChange} />`}
        <${Backup} mayRead=${session.all} />
        ${session.observes && html`<${ContinuousBackup}>
          <p class="quiet">${t('continuous.start')}</p>
          <div class="row"><${AsCommand} commands=${{metastore: ['backup', 'run', 's3://BUCKET/PREFIX', '--key-file', 'backup.key']}} /></div>
        <//>`}`}
    <//>`;
}
