import {html, useState} from '../../lib.js';
import {post} from '../../api/client.js';
import {sentences, t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Badge} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Name} from '../../parts/key-name.js';
import {leaderLast, oneByOne} from './one-by-one.js';

const PATH = 'api/v1/defragmentation';

/** Large databases take their time. */
const TIMEOUT_MILLIS = 11 * 60_000;

const TONES = {running: 'accent', done: 'good', failed: 'bad'};

/** Defragments members one after the other, and shows how far it is. */
export function Defragmentation({members, onClose}) {
  const [steps, setSteps] = useState({});
  const run = () => oneByOne(
    members,
    ({id}) => post(PATH, {}, {query: {member: id}, timeoutMillis: TIMEOUT_MILLIS}),
    (id, step) => setSteps(before => ({...before, [id]: step})));
  return html`<${Confirm} title=${t('maintenance.defragmentTitle')}
      action=${t('maintenance.defragment')} onConfirm=${run} onClose=${onClose}>
    <p>${sentences(t('maintenance.defragmentHint'),
      members.length > 1 && t('maintenance.defragmentOrder'))}</p>
    <ol class="members-in-turn" aria-live="polite">${leaderLast(members).map(({id, name}) => html`<li>
      <${Name} text=${name || id} />
      ${steps[id] && html`<${Badge} tone=${TONES[steps[id]]}>${t(`maintenance.step.${steps[id]}`)}<//>`}
    </li>`)}</ol>
    <${AsCommand} commands=${members.length > 1
      ? bothTools('defrag', '--cluster')
      : {...bothTools('defrag'), member: members[0].clientUrls[0],
        curl: {method: 'POST', path: PATH, query: {member: members[0].id}}}} />
  <//>`;
}
