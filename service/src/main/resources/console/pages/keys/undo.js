import {html, useState} from '../../lib.js';
import {Problem} from '../../api/client.js';
import {canDelete, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {toEntry} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Button} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {State, useResource} from '../../parts/state.js';
import {actionOf, Plan, planOf} from './plan.js';
import {restore} from './restore-steps.js';

/** @typedef {{keyBytes: Uint8Array, revision: number, onDone?: () => void}} Change */

const SLASH = 47;

/**
 * A button that takes back a change of a key, or everything in its folder since then.
 *
 * @param {Change} props
 */
export function Undo(props) {
  useSession();
  const [open, setOpen] = useState(false);
  return canDelete(props.keyBytes) && html`<${Button} icon="undo" onClick=${() => setOpen(true)}>${t('undo.action')}<//>
    ${open && html`<${Question} ...${props} onClose=${() => setOpen(false)} />`}`;
}

/** @param {Change & {onClose: () => void}} props */
function Question({keyBytes: key, revision, onDone, onClose}) {
  const folder = key.subarray(0, key.lastIndexOf(SLASH) + 1);
  const [whole, setWhole] = useState(false);
  const range = whole ? {prefix: folder} : {key};
  const found = useResource(async signal => ({whole, ...await planOf(range, revision - 1, signal)}), [whole]);
  const plan = found.data?.whole === whole ? found.data : undefined;
  const write = async () => {
    const {conflict} = await restore(range, {revision: revision - 1, seen: plan.seen});
    onDone?.();
    if (conflict !== undefined) throw new Problem({code: 'CONFLICT', detail: t('undo.conflict', {key: nameText(conflict)})});
  };
  return html`<${Confirm} title=${t('undo.title', {revision})} wide action=${actionOf(plan)} danger=${plan?.deleted > 0}
      disabled=${!plan?.count} onConfirm=${write} onClose=${onClose}>
    ${folder.length > 0 && html`<p><label><input type="checkbox" checked=${whole} onChange=${() => setWhole(!whole)} />
      ${' '}${t('undo.folder')} <${KeyName} bytes=${folder} /></label></p>`}
    <${State} of=${found}>${() => plan && html`<${Plan} plan=${plan} />`}<//>
    <${AsCommand} commands=${{
      curl: {method: 'POST', path: 'api/v1/restore', body: {...whole ? toEntry(folder, 'prefix') : toEntry(key), revision: revision - 1}},
    }} />
  <//>`;
}
