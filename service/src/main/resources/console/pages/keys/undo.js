import {html, useState} from '../../lib.js';
import {canDelete, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Button, Notice} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {openOverPage} from '../../parts/over-page.js';
import {ActionLine, actionWith, requestFor} from './action.js';
import {flagsOf} from './job.js';
import {argument} from './place.js';
import {WayBack, useWayBack} from './way-back.js';

/**
 * @typedef {import('./action.js').Action} Action
 * @typedef {{keyBytes: Uint8Array, revision: number, deletion: boolean, seen: number, onDone?: () => void}} Change `seen` is the
 *   revision up to which its list shows the changes
 */

const SLASH = 47;

/**
 * A button that takes back the action of a change, the change alone, or everything in its folder since then.
 *
 * @param {Change} props
 */
export function Undo(props) {
  useSession();
  return canDelete(props.keyBytes)
    && html`<${Button} icon="undo" onClick=${() => openOverPage(Question, props)}>${t('undo.action')}<//>`;
}

/**
 * A button that takes back an action of a list.
 *
 * @param {{action: Action, onDone?: () => void}} props
 */
export function UndoAction({action, onDone}) {
  useSession();
  const keyBytes = fromEntry(action);
  const open = () => openOverPage(Question, {keyBytes, revision: action.action, listed: action, onDone});
  return canDelete(keyBytes)
    && html`<${Button} icon="undo" label=${t('undo.actionNamed', {name: String(action.action)})} onClick=${open}>${t('undo.action')}<//>`;
}

/**
 * @param {Pick<Change, 'keyBytes'|'revision'> & Partial<Change> & {listed?: Action, onClose?: () => void}} props with
 *   `listed`, only that action is offered
 */
function Question({keyBytes: key, revision, deletion, seen, listed, onDone, onClose}) {
  const folder = key.subarray(0, key.lastIndexOf(SLASH) + 1);
  const scopes = listed ? [] : ['action', 'key', ...folder.length > 0 ? ['folder'] : []];
  // Whoever misses one key usually misses all that went with it.
  const [scope, choose] = useState(listed || deletion ? 'action' : 'key');
  const [found, setFound] = useState(/** @type {Action|null|undefined} */ (listed));
  const way = useWayBack(async signal => {
    if (scope === 'folder') return {range: {prefix: folder}, revision: revision - 1, seen};
    if (scope === 'action') {
      const now = await actionWith(key, revision, signal) ?? listed ?? null;
      setFound(now);
      if (now) return requestFor(now);
    }
    // A row shows one change of its key, so all later ones are news.
    return {range: {key}, revision: revision - 1, seen: revision};
  }, scope);
  const action = scope === 'action' ? found : undefined;
  const title = action ? t('undo.actionTitle', {name: String(action.action)}) : t('undo.title', {revision});
  const command = action ? ['undo', '--prefix', argument(fromEntry(action, 'prefix')), `--action=${action.action}..${action.last}`,
    ...flagsOf(way.choices)] : undefined;
  const beside = html`<${Beside} actions=${way.planned?.job.plan.beside ?? []} onDone=${onDone} />`;
  return html`<${WayBack} title=${title} way=${way} command=${command} below=${beside} onDone=${onDone} onClose=${onClose}>
    ${scopes.length > 0 && html`<div role="radiogroup" aria-label=${t('undo.action')}>${scopes.map(one => html`<p><label>
      <input type="radio" name="scope" checked=${one === scope} onChange=${() => choose(one)} />
      ${' '}${t(`undo.scope.${one}`)} ${one === 'folder' && html`<${KeyName} bytes=${folder} />`}</label></p>`)}</div>`}
    ${action && html`<p class="action-line"><${ActionLine} action=${action} /></p>`}
    ${action === null && !way.problem && html`<p>${t('undo.noAction')}</p>`}
    ${listed && action?.last !== listed.last && html`<${Notice} tone="warn" title=${t('undo.grown')} />`}
  <//>`;
}

/** What else happened in the seconds of an action. @param {{actions: Action[], onDone?: () => void}} props */
function Beside({actions, onDone}) {
  return actions.length > 0 && html`<div class="plan beside">
    <p>${t('undo.beside')}</p>
    <ul tabindex="0" aria-label=${t('undo.beside')}>${actions.map(action => html`<li>
      <span><${ActionLine} action=${action} /></span><${UndoAction} action=${action} onDone=${onDone} />
    </li>`)}</ul>
  </div>`;
}
