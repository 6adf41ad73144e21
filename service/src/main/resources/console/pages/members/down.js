import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Notice} from '../../parts/controls.js';
import {memberText} from '../../parts/key-name.js';
import {quorum} from './quorum.js';

/**
 * Members that should respond and do not.
 *
 * @param {{members: {id: string, name: string, learner: boolean, state: any|null}[]}} props
 */
export function Down({members}) {
  const down = members.filter(member => member.name && !member.state);
  if (down.length === 0) return null;
  const names = down.map(memberText).join(', ');
  return html`<${Notice} tone="warn" title=${t('members.down', {count: down.length, names})}>
    <p>${t(quorum(members).mayFail < 0 ? 'members.stoppedHint' : 'members.downHint', {count: down.length})}</p>
  <//>`;
}
