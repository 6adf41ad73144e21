import {html, useEffect} from '../lib.js';
import {health} from '../api/health.js';
import {startSampling} from '../api/metrics.js';
import {useStore} from '../api/store.js';
import {State} from '../parts/state.js';
import {Upgrade} from './members/upgrade.js';
import {Activity} from './overview/activity.js';
import {Condition} from './overview/condition.js';
import {Members} from './overview/members.js';
import {Storage} from './overview/storage.js';

/** Is the cluster healthy, and what does it do at the moment? */
export default function Page() {
  const {status, problem} = useStore(health);
  useEffect(startSampling, []);
  const state = {data: status ?? undefined, problem: status ? null : problem};
  return html`<${State} of=${state}>${data => html`
    <${Condition} status=${data} />
    <${Upgrade} cluster=${data.cluster} />
    <${Members} status=${data} />
    <${Activity} status=${data} />
    <${Storage} status=${data} />`}
  <//>`;
}
