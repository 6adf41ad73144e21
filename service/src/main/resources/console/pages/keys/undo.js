import {html, useState} from '../../lib.js';
import {canDelete, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {textOf} from '../../parts/bytes.js';
import {AsCommand, CommandLine} from '../../parts/command.js';
import {Button, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName} from '../../parts/key-name.js';
import {State, useResource} from '../../parts/state.js';
import {StepLeft} from './advice.js';
import {Conflicts} from './conflicts.js';
import {folderOf, wholeDeletion} from './deletion.js';
import {NAMESPACE} from './owners.js';
import {actionOf, Plan, planOf} from './plan.js';
import {bodyOf, carryOut, shortfall} from './restore-steps.js';

/** @typedef {{keyBytes: Uint8Array, revision: number, deletion: boolean, onDone?: () => void}} Change */

/**
 * A button that takes back a whole deletion, a change of a key, or everything in its folder since then.
 *
 * @param {Change} props
 */
export function Undo(props) {
  useSession();
  // The dialog keeps its change while the row moves on to a later one.
  const [change, setChange] = useState(/** @type {Change|null} */ (null));
  return canDelete(props.keyBytes) && html`<${Button} icon="undo" onClick=${() => setChange(props)}>${t('undo.action')}<//>
    ${change && html`<${Question} ...${change} onClose=${() => setChange(null)} />`}`;
}

/** @param {Change & {onClose: () => void}} props */
function Question({keyBytes: key, revision, deletion, onDone, onClose}) {
  const folder = folderOf(key);
  const scopes = [...deletion ? ['deletion'] : [], 'key', ...folder.length > 0 ? ['folder'] : []];
  const [choice, choose] = useState({scope: scopes[0], override: /** @type {string[]} */ ([])});
  const {scope, override} = choice;
  const found = useResource(async signal => {
    const request = scope === 'deletion'
      ? await wholeDeletion(key, revision, signal)
      : {range: scope === 'folder' ? {prefix: folder} : {key}, revision: revision - 1};
    return {choice, ...await planOf({...request, override}, signal)};
  }, [choice]);
  const plan = found.data?.choice === choice ? found.data : undefined;
  const [restarts, setRestarts] = useState(/** @type {import('./advice.js').Advice[]} */ ([]));
  const write = async () => {
    const outcome = await carryOut(plan);
    const failure = shortfall(outcome, plan.leftOut);
    if (!failure && outcome.restarts.length > 0) return setRestarts(outcome.restarts);
    onDone?.();
    if (!failure) return onClose();
    // A new choice gets a new plan.
    choose({...choice});
    throw failure;
  };
  const namespace = deletion && NAMESPACE.exec(textOf(key) ?? '');
  if (restarts.length > 0) return html`<${StepLeft} advice=${restarts} onDone=${onDone} onClose=${onClose} />`;
  return html`<${Confirm} title=${t('undo.title', {revision: plan ? plan.revision + 1 : revision})} wide action=${actionOf(plan)}
      danger=${plan?.deleted > 0 || override.length > 0} disabled=${!plan?.count} uninterruptible stay onConfirm=${write} onClose=${onClose}>
    ${namespace && html`<${Notice} tone="warn" title=${t('undo.namespace')}>
      <${CommandLine} args=${['undo', namespace[1], '--namespace', namespace[2]]} /><//>`}
    ${scopes.length > 1 && html`<div role="radiogroup" aria-label=${t('undo.action')}>${scopes.map(one => html`<p><label>
      <input type="radio" name="scope" checked=${one === scope} onChange=${() => choose({scope: one, override: []})} />
      ${' '}${t(`undo.scope.${one}`)} ${one === 'folder' && html`<${KeyName} bytes=${folder} />`}</label></p>`)}</div>`}
    <${State} of=${found}>${() => plan && html`<${Plan} plan=${plan} />`}<//>
    <${Conflicts} leftOut=${plan?.leftOut} override=${override}
      onOverride=${(/** @type {string[]} */ kinds) => choose({scope, override: kinds})} />
    ${plan && !plan.waves && html`<${AsCommand} commands=${{curl: {method: 'POST', path: 'api/v1/restore', body: bodyOf(plan)}}} />`}
  <//>`;
}
