import {html, useEffect, useRef, useState} from '../../lib.js';
import {number, t} from '../../i18n/text.js';
import {Badge, Button, Table} from '../../parts/controls.js';
import {Clock} from '../../parts/revision-time.js';
import {State, useResource} from '../../parts/state.js';
import {What, latestActions} from '../keys/action.js';
import {UndoAction} from '../keys/undo.js';

/** @typedef {import('../keys/action.js').Action} Action */

const ROWS = 5;
const ROWS_MAX = 1000;

/** The member reads the history for each list, so the next one waits at least so long, and so many times as long as the last took. */
const PAUSE_MIN_MILLIS = 2_000;
const PAUSE_FACTOR = 10;

/**
 * The latest actions below a prefix. They follow the list of changes, and pause with it.
 *
 * @param {{prefix: Uint8Array, from: number, changes: number, paused: boolean}} props `changes` is another number whenever keys
 *   have changed
 */
export function ActionList({prefix, from, changes, paused}) {
  const [limit, setLimit] = useState(ROWS);
  const asked = useRef({changes, millis: 0}).current;
  const list = useResource(signal => {
    const start = Date.now();
    asked.changes = changes;
    return latestActions({prefix, from, limit}, signal).finally(() => { asked.millis = Date.now() - start; });
  }, [limit]);
  const outdated = asked.changes !== changes || list.data?.items.some((/** @type {Action} */ action) => action.growing);
  const due = outdated && !paused && !list.loading;
  useEffect(() => {
    if (!due) return undefined;
    const timer = setInterval(() => document.hidden || list.reload(), Math.max(PAUSE_MIN_MILLIS, PAUSE_FACTOR * asked.millis));
    return () => clearInterval(timer);
  }, [due]);
  return html`<section class="action-list">
    <h2>${t('changes.actions')}</h2>
    <${State} of=${list} empty=${html`<p class="quiet">${t('changes.noActions')}</p>`}>
      ${(/** @type {{items: Action[], more?: boolean}} */ {items, more}) => html`
        <${Table} label=${t('changes.actions')} rows=${items} rowKey=${rowKey} columns=${columns()} />
        ${more && limit < ROWS_MAX && html`<${Button} kind="quiet" onClick=${() => setLimit(Math.min(ROWS_MAX, 4 * limit))}>
          ${t('changes.olderActions')}<//>`}`}
    <//>
  </section>`;
}

/** One transaction begins an action in each topmost folder that it has keys in. @param {Action} action */
const rowKey = action => `${action.action} ${action.prefix64 ?? action.prefix}`;

/** @returns {{title: string, wide?: boolean, grow?: boolean, cell: (action: Action) => any}[]} */
const columns = () => [
  {title: t('changes.action'), wide: true, cell: ({action}) => String(action)},
  {title: t('changes.when'), cell: ({time}) => (time ? html`<${Clock} at=${time} />` : t('changes.noTime'))},
  {title: t('changes.what'), grow: true, cell: action =>
    html`<${What} action=${action} /> ${action.growing && html`<${Badge} tone="warn">${t('changes.growing')}<//>`}`},
  .../** @type {const} */ (['deleted', 'changed', 'created']).map(verb => ({
    title: t(`changes.count.${verb}`), numeric: true, wide: true,
    cell: (/** @type {Action} */ action) => action[verb] > 0 && number(action[verb]),
  })),
  {title: '', cell: action => html`<${UndoAction} action=${action} />`},
];
