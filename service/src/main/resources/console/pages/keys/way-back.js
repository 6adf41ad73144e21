import {html, useEffect, useState} from '../../lib.js';
import {canDelete, useSession} from '../../api/session.js';
import {bytes, t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Check, Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {Job} from './job.js';
import {Inclusions} from './left-keys.js';
import {Plan, confirmText} from './plan.js';
import {Questions} from './questions.js';
import {Result, writtenText} from './result.js';
import {UnseenChanges, unseenChanges} from './unseen-changes.js';
import {usePlan} from './use-plan.js';

/**
 * @typedef {import('./job.js').Choices} Choices
 * @typedef {import('./job.js').State} State
 * @typedef {{job: Job, request: import('./job.js').Request, unseen: Uint8Array[]}} Planned
 */

/** @type {Choices} */
const NOTHING_CHOSEN = {override: []};

/**
 * The state of a dialog that takes something back.
 *
 * @param {((signal: AbortSignal) => Promise<import('./job.js').Request>)|null} ask null while the user has not said enough
 * @param {string} subject what `ask` depends on. Choices are for one subject
 * @param {number} [pauseMillis]
 */
export function useWayBack(ask, subject, pauseMillis) {
  const [chosen, setChosen] = useState({subject, choices: NOTHING_CHOSEN});
  const choices = chosen.subject === subject ? chosen.choices : NOTHING_CHOSEN;
  // Once the user has been told of later changes, a plan is for the present.
  const [told, setTold] = useState(/** @type {string|null} */ (null));
  const make = ask && (async (/** @type {AbortSignal} */ signal) => {
    const request = {...await ask(signal), ...told === subject && {seen: undefined}};
    const job = await Job.planned(request, choices, signal);
    return {job, request, unseen: await unseenChanges(request, signal)};
  });
  const {plan: planned, ...found} = usePlan(make, [subject, choices], pauseMillis);
  return {
    ...found, planned, choices,
    choose: (/** @type {Choices} */ next) => setChosen({subject, choices: next}),
    toPresent: () => {
      setTold(subject);
      found.renew();
    },
  };
}

/** Why the member writes a plan only by force, each with the label of its box. @param {import('./job.js').Plan} [plan] */
function obstaclesOf(plan) {
  const {mayBeCut, shortage} = plan ?? {};
  return [
    ...mayBeCut ? [{reason: t('undo.mayBeCut'), label: t('undo.forceCut')}] : [],
    ...shortage ? [{reason: t('undo.shortage', {needed: bytes(shortage.neededBytes), quota: bytes(shortage.quotaBytes)}), label: t('undo.force')}] : [],
  ];
}

/**
 * Every way back: shows the plan, has the member write it, and says what has come of it.
 *
 * @param {{title: string, way: ReturnType<typeof useWayBack>, command?: any[], onDone?: () => void, onClose: () => void,
 *   children?: any, below?: any}} props the command has the arguments of `metastore`, the children choose what is taken back,
 *   and `below` follows the plan
 */
export function WayBack({title, way, command, onDone, onClose, children, below}) {
  const session = useSession();
  const {job, request, unseen = []} = way.planned ?? /** @type {Partial<Planned>} */ ({});
  const plan = job?.plan;
  // The member has one word for all obstacles, but the user accepts each by itself, and only for one plan.
  const [ticks, setTicks] = useState(/** @type {{job?: Job, labels: string[]}} */ ({labels: []}));
  const accepted = ticks.job === job ? ticks.labels : [];
  const accept = (/** @type {string} */ label, /** @type {boolean} */ on) =>
    setTicks({job, labels: on ? [...accepted, label] : accepted.filter(other => other !== label)});
  const obstacles = obstaclesOf(plan);
  const blocked = obstacles.some(({label}) => !accepted.includes(label));
  const forced = obstacles.length > 0 && !blocked;
  const [run, setRun] = useState(/** @type {{job: Job, state?: State, busy?: boolean, ended?: boolean}|null} */ (null));
  const started = run !== null && run.job === job;
  useEffect(() => {
    if (!started) addEventListener('hashchange', onClose);
    return () => removeEventListener('hashchange', onClose);
  }, [started]);
  const write = async () => {
    if (!job) return;
    setRun({job, busy: true});
    try {
      setRun({job, ended: true, state: await job.run(forced, state => setRun({job, state, busy: true}))});
    } catch (problem) {
      setRun({job});
      throw problem;
    } finally {
      onDone?.();
    }
  };
  if (started && run.ended) return html`<${Result} ended=${run.state} onAgain=${way.toPresent} onClose=${onClose} />`;
  const useless = !plan || plan.restored + plan.deleted === 0 || (unseen.length > 0 && 'key' in (request?.range ?? {}));
  return html`<${Confirm} title=${title} wide uninterruptible stay action=${confirmText(plan)}
      danger=${Boolean(plan?.deleted) || way.choices.override.length > 0}
      disabled=${useless || plan.questions.length > 0 || !canDelete() || blocked} onConfirm=${write} onClose=${onClose}>
    <fieldset disabled=${started && run.busy}>
      ${children}
      <${Questions} plan=${plan} choices=${way.choices} onChange=${way.choose} />
      ${way.looking && html`<p class="quiet" role="status">${t('keys.restoreLook')}</p>`}
      ${way.problem && html`<${ProblemNotice} problem=${way.problem} retry=${way.renew} />`}
      <${UnseenChanges} keys=${unseen} onInclude=${way.toPresent} />
      ${plan && html`<${Plan} key=${job} plan=${plan} ofAction=${Boolean(request?.action)} />`}
      <${Inclusions} plan=${plan} choices=${way.choices} onChange=${way.choose} />
      ${obstacles.map(({reason, label}) => html`<${Notice} tone="bad" title=${reason} />
        <${Check} label=${label} checked=${accepted.includes(label)} onChange=${(/** @type {boolean} */ on) => accept(label, on)} />`)}
      ${below}
    </fieldset>
    ${plan && session.reason === 'console' && html`<p class="quiet">${t('health.readOnly.console')}</p>`}
    ${started && (run.busy ? html`<${Notice} title=${t('undo.writing')}><p>${writtenText(run.state?.result)}</p><//>`
      : html`<${Notice} tone="bad" title=${t('undo.halfDone')}><p>${t('undo.goOn')}</p><//>`)}
    ${(job || command) && html`<${AsCommand} commands=${{metastore: command && forced ? [...command, '--force'] : command, curl: job?.inOne(forced)}} />`}
  <//>`;
}
