import {html, useEffect, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {canWrite, session} from '../../api/session.js';
import {sentences, t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {InBackup} from '../../parts/continuous-backup.js';
import {Button, Field, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName} from '../../parts/key-name.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {revisionOf, RevisionTime} from '../../parts/revision-time.js';
import {StepLeft} from './advice.js';
import {Conflicts} from './conflicts.js';
import {argument} from './place.js';
import {actionOf, Plan, planOf} from './plan.js';
import {carryOut, shortfall} from './restore-steps.js';

/** The time without a key press after which the text is taken as complete. */
const PAUSE_MILLIS = 400;

/** What putting a prefix back would change. It is found while the user types, and again after `renew`. */
function usePlan(prefix, given, override) {
  const [found, setFound] = useState(null);
  const [turn, setTurn] = useState(0);
  const wanted = !/^0*$/.test(given);
  useEffect(() => {
    if (!wanted) return undefined;
    const controller = new AbortController();
    const {signal} = controller;
    const keep = result => signal.aborted || setFound({given, turn, ...result});
    const timer = setTimeout(() => planFor(prefix, given, override, signal).then(plan => keep({plan}), problem => keep({problem})),
      PAUSE_MILLIS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [given, turn]);
  // A plan is for one text.
  const {plan, problem} = found?.given === given && found.turn === turn ? found : {plan: null, problem: null};
  return {plan, problem, looking: wanted && !plan && !problem, renew: () => setTurn(turn + 1)};
}

async function planFor(prefix, given, override, signal) {
  // A time such as 10m moves on, so the plan keeps its revision.
  const revision = await revisionOf(given);
  const deletion = /^\d+$/.test(given) ? undefined : await deletionIn(prefix, given, revision, signal);
  return {...await planOf({range: {prefix}, revision, override}, signal), deletion};
}

/** The revision of the first deletion in the second that the user has named. They probably mean the moment before it. */
async function deletionIn(prefix, given, to, signal) {
  // The second before may be compacted.
  let from = await revisionOf(given, 'since').catch(() => 0);
  while (from && from <= to) {
    const {data} = await get('api/v1/changes', {prefix, from, to}, {signal});
    const deletion = data.items.find(({type}) => type === 'delete');
    if (deletion) return deletion.modRevision;
    from = data.from;
  }
  return undefined;
}

/** Puts a prefix back to an earlier revision or time, after showing what would change. */
export function PutBack({place, onClose, onDone}) {
  const {prefix} = place;
  const [text, setText] = useState(place.revision ? String(place.revision) : '');
  const given = text.trim();
  const [override, setOverride] = useState([]);
  const {plan, problem, looking, renew} = usePlan(prefix, given, override);
  // Whoever ends the text with Enter has not yet read the plan.
  const press = event => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (problem) renew();
  };
  const [restarts, setRestarts] = useState([]);
  const write = async () => {
    const outcome = await carryOut(plan);
    const failure = shortfall(outcome, plan.leftOut);
    if (!failure && outcome.restarts.length > 0) return setRestarts(outcome.restarts);
    onDone?.();
    if (!failure) return onClose();
    renew();
    throw failure;
  };
  const changeOverride = kinds => {
    setOverride(kinds);
    renew();
  };
  if (restarts.length > 0) return html`<${StepLeft} advice=${restarts} onDone=${onDone} onClose=${onClose} />`;
  return html`<${Confirm} title=${t('keys.restore')} wide uninterruptible stay
      action=${actionOf(plan)} danger=${plan?.deleted > 0}
      disabled=${!plan || plan.count === 0 || !canWrite()} onConfirm=${write} onClose=${onClose}>
    <p>${prefix.length > 0 ? html`<${KeyName} bytes=${prefix} />` : t('keys.all')}</p>
    <${Field} label=${t('keys.revisionOrTime')} value=${text} onInput=${setText} onKeyDown=${press}
      autofocus hint=${sentences(t('keys.timeHint'), t('keys.restoreHint'))} />
    ${looking && html`<p class="quiet" role="status">${t('keys.restoreLook')}</p>`}
    ${problem && html`<${ProblemNotice} problem=${problem} />`}
    ${(problem?.code === 'COMPACTED' || String(problem).includes('has been compacted'))
      && html`<${InBackup} prefix=${argument(prefix)} />`}
    ${plan?.deletion && html`<${Notice} tone="warn" title=${t('undo.sameSecond', {revision: plan.deletion})}>
      <${Button} onClick=${() => setText(String(plan.deletion - 1))}>${t('undo.before')}<//><//>`}
    ${plan && html`<${RevisionTime} revision=${plan.revision} /><${Plan} plan=${plan} />`}
    <${Conflicts} leftOut=${plan?.leftOut} override=${override} onOverride=${changeOverride} />
    ${plan && session.reason === 'console' && html`<p class="quiet">${t('health.readOnly.console')}</p>`}
    <${AsCommand} commands=${{
      metastore: ['undo', '--prefix', argument(prefix),
        ...override.flatMap(kind => ['--override', kind]),
        ...(plan ? ['--rev', plan.revision] : [/^\d*$/.test(given) ? '--rev' : '--at', given || 0, '--dry-run'])],
    }} />
  <//>`;
}
