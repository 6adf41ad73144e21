/** What a plan changes within values. */
import {html, useState} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Difference} from '../../parts/diff-view.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {State, useResource} from '../../parts/state.js';
import {formatted} from '../key/formats.js';
import {comparable, readVersion} from '../key/versions.js';

/**
 * @typedef {import('./job.js').Plan} Plan
 * @typedef {import('./job.js').Named & {earlierRevision?: number}} Living
 */

/** Each difference takes requests, so further ones are read when they are opened. */
const OPEN_MAX = 5;

/**
 * The difference for each living object of Kubernetes, or for the only key of a plan.
 *
 * @param {{plan: Plan}} props
 */
export function PlanValues({plan}) {
  const objects = plan.items.filter(item => item.earlierRevision);
  if (objects.length === 0) {
    return plan.restored + plan.deleted === 1 && html`<${ValueChange} keyBytes=${fromEntry(plan.items[0])} plan=${plan} />`;
  }
  return html`<${ObjectChanges} title=${t('undo.differences')} objects=${objects} plan=${plan} />`;
}

/** What the user would discard by overwriting the objects that others have changed. @param {{plan: Plan}} props */
export const ConflictValues = ({plan}) => html`<${ObjectChanges} title=${t('undo.conflictDifferences')}
  objects=${plan.leftOut.filter(item => item.earlierRevision)} plan=${plan} />`;

/** @param {{title: string, objects: Living[], plan: Plan}} props */
function ObjectChanges({title, objects, plan}) {
  return objects.length > 0 && html`<div class="differences">
    <p>${title}</p>
    ${objects.map((item, at) => html`<${ObjectChange} item=${item} plan=${plan} early=${at < OPEN_MAX} />`)}
  </div>`;
}

/** A Secret appears only on request. @param {{item: Living, plan: Plan, early: boolean}} props */
function ObjectChange({item, plan, early}) {
  const key = fromEntry(item);
  const [open, setOpen] = useState(early && !nameText(key).includes('/secrets/'));
  return html`<details open=${open} onToggle=${(/** @type {any} */ event) => setOpen(event.target.open)}>
    <summary><${KeyName} bytes=${key} /></summary>
    ${open && html`<${ValueChange} keyBytes=${key} plan=${plan} objectRevision=${item.earlierRevision} />`}
  </details>`;
}

/**
 * The value that a plan replaces, and the earlier one.
 *
 * @param {{keyBytes: Uint8Array, plan: Plan, objectRevision?: number}} props a living object may return to a version that
 *   somebody else wrote while the action went on
 */
function ValueChange({keyBytes, plan, objectRevision = 0}) {
  const values = useResource(signal => Promise.all([plan.seen, Math.max(plan.revision, objectRevision)].map(async modRevision => {
    const version = await readVersion(keyBytes, {type: 'put', modRevision}, 0, signal);
    return objectRevision ? withoutKept(version) : version;
  })));
  return html`<${State} of=${values}>${(/** @type {any[]} */ [now, then]) =>
    html`<${Difference} ...${comparable(now, then)} />`}<//>`;
}

/**
 * An object without what an undo does not set back, or what only repeats other changes.
 *
 * @param {Awaited<ReturnType<typeof readVersion>>} version
 */
function withoutKept(version) {
  const json = version.whole && (version.json ?? version.text);
  if (!json) return version;
  // A number keeps its digits, however many it has.
  const {rawJSON} = /** @type {any} */ (JSON);
  const object = JSON.parse(json, (_, value, /** @type {{source: string}|undefined} */ context = undefined) =>
    (typeof value === 'number' && context ? rawJSON(context.source) : value));
  delete object.status;
  for (const field of ['managedFields', 'generation', 'resourceVersion']) delete object.metadata?.[field];
  delete object.metadata?.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];
  return {...version, text: formatted(JSON.stringify(object), 'yaml')};
}
