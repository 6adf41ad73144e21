import {html, useState} from '../../lib.js';
import {Problem} from '../../api/client.js';
import {canWrite, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Button} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Difference} from '../../parts/diff-view.js';
import {State, useResource} from '../../parts/state.js';
import {Visible} from '../../parts/visible.js';
import {link} from '../../routes.js';
import {AdviceList, StepLeft} from '../keys/advice.js';
import {Conflicts} from '../keys/conflicts.js';
import {planOf} from '../keys/plan.js';
import {bodyOf, carryOut, shortfall} from '../keys/restore-steps.js';
import {managerOf} from './manager.js';
import {comparable, readVersion, readableAt} from './versions.js';

/** What a version has changed, and the way back to it. */
export function Version({entry, version, before, newest, seen, compactRevision, onChange}) {
  useSession();
  const [open, setOpen] = useState(false);
  const {key} = entry;
  const values = useResource(async signal => {
    const [old, now] = await Promise.all([before, version].map(item =>
      readVersion(key, item, compactRevision, signal)));
    return {old, now, manager: managerOf({...before, json: old.json ?? old.text}, {...version, json: now.json ?? now.text})};
  }, []);
  const deletion = version.type === 'delete';
  // To undo a deletion is to put back the version before it.
  const wanted = deletion ? before : version;
  const undoable = wanted?.type === 'put' && (deletion || !newest);
  const revision = readableAt(wanted ?? version, compactRevision);
  return html`<section class="version">
    <header class="row">
      <h2>${t(title(version), {revision: version.modRevision})}</h2>
      ${!deletion && html`<a class="button" href=${link('key', {key, revision})}>${t('key.showVersion')}</a>`}
      ${undoable && canWrite(key) && html`<${Button} onClick=${() => setOpen(true)}>
        ${t('key.putBack')}<//>`}
    </header>
    <${State} of=${values}>${({old, now, manager}) => html`
      ${manager && html`<p class="manager">${t('key.manager')} <code translate=${false}><${Visible} text=${manager} /></code></p>`}
      ${!before && version.version !== 1 && html`<p class="quiet">${t('parts.noEarlier')}</p>`}
      ${(before || !deletion) && html`<${Difference} ...${comparable(old, now)} />`}`}<//>
    ${open && html`<${PutBack} entry=${entry} version=${wanted} revision=${revision} seen=${seen}
      then=${deletion ? values.data?.old : values.data?.now} onDone=${onChange} onClose=${() => setOpen(false)} />`}
  </section>`;
}

function title(version) {
  if (version.type === 'delete') return 'key.deletedAt';
  return version.version === 1 ? 'key.createdAt' : 'key.changedAt';
}

/** Shows what would change before an earlier version comes back. */
function PutBack({entry, version, revision, seen, then, onDone, onClose}) {
  const {key} = entry;
  // What is changed after the dialog has opened is a conflict.
  const [opened] = useState(seen);
  const now = useResource(signal => readVersion(key,
    entry.exists ? {type: 'put', modRevision: 0} : undefined, 0, signal));
  const [leftOut, setLeftOut] = useState([]);
  const [override, setOverride] = useState([]);
  const request = {range: {key}, revision, seen: opened, override};
  const plan = useResource(signal => planOf(request, signal), [override]);
  const [restarts, setRestarts] = useState([]);
  const confirm = async () => {
    const outcome = await carryOut(request);
    setLeftOut(outcome.leftOut);
    const failure = outcome.conflict ? new Problem({code: 'REVISION_MISMATCH'}) : shortfall(outcome, []);
    if (!failure && outcome.restarts.length > 0) return setRestarts(outcome.restarts);
    if (outcome.leftOut.length === 0) onDone();
    if (failure) throw failure;
    return onClose();
  };
  if (restarts.length > 0) return html`<${StepLeft} advice=${restarts} onDone=${onDone} onClose=${onClose} />`;
  return html`<${Confirm} title=${t('key.putBackTitle', {revision: version.modRevision})} wide uninterruptible stay
      action=${t('key.putBack')} disabled=${!now.data || !then} onConfirm=${confirm} onClose=${onClose}>
    <p class="quiet">${t('key.putBackHint')}</p>
    <${State} of=${now}>${current =>
      then && html`<${Difference} ...${comparable(current, then)} />`}<//>
    <${AdviceList} advice=${plan.data?.advice ?? []} />
    <${Conflicts} leftOut=${leftOut} override=${override} onOverride=${setOverride} />
    <${AsCommand} commands=${{
      curl: {method: 'POST', path: 'api/v1/restore', body: bodyOf(request)},
    }} />
  <//>`;
}
