import {html, useState} from '../../lib.js';
import {canDelete, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {textOf} from '../../parts/bytes.js';
import {CommandLine} from '../../parts/command.js';
import {Button, Notice} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {openOverPage} from '../../parts/over-page.js';
import {folderOf, wholeDeletion} from './deletion.js';
import {WayBack, useWayBack} from './way-back.js';

/**
 * @typedef {{keyBytes: Uint8Array, revision: number, deletion: boolean, seen: number, onDone?: () => void}} Change `seen` is the
 *   revision up to which its list shows the changes
 */

/** The key of a namespace of Kubernetes, with the API server's prefix and the name. */
const NAMESPACE = /^(\/(?:.*\/)?)namespaces\/([a-z0-9][a-z0-9-]*)$/;

/**
 * A button that takes back a whole deletion, a change of a key, or everything in its folder since then.
 *
 * @param {Change} props
 */
export function Undo(props) {
  useSession();
  return canDelete(props.keyBytes)
    && html`<${Button} icon="undo" onClick=${() => openOverPage(Question, props)}>${t('undo.action')}<//>`;
}

/** @param {Change & {onClose: () => void}} props */
function Question({keyBytes: key, revision, deletion, seen, onDone, onClose}) {
  const folder = folderOf(key);
  const scopes = [...deletion ? ['deletion'] : [], 'key', ...folder.length > 0 ? ['folder'] : []];
  const [scope, choose] = useState(scopes[0]);
  const way = useWayBack(async signal => {
    if (scope === 'deletion') return wholeDeletion(key, revision, signal);
    // A row shows one change of its key, so all later ones are news.
    return {revision: revision - 1, ...scope === 'key' ? {range: {key}, seen: revision} : {range: {prefix: folder}, seen}};
  }, scope);
  const namespace = deletion && NAMESPACE.exec(textOf(key) ?? '');
  return html`<${WayBack} title=${t('undo.title', {revision: way.planned ? way.planned.request.revision + 1 : revision})} way=${way}
      onDone=${onDone} onClose=${onClose}>
    ${namespace && html`<${Notice} tone="warn" title=${t('undo.namespace')}>
      <${CommandLine} args=${['undo', namespace[1], '--namespace', namespace[2]]} /><//>`}
    ${scopes.length > 1 && html`<div role="radiogroup" aria-label=${t('undo.action')}>${scopes.map(one => html`<p><label>
      <input type="radio" name="scope" checked=${one === scope} onChange=${() => choose(one)} />
      ${' '}${t(`undo.scope.${one}`)} ${one === 'folder' && html`<${KeyName} bytes=${folder} />`}</label></p>`)}</div>`}
  <//>`;
}
