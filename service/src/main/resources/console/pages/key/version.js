import {html} from '../../lib.js';
import {canWrite, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {Button} from '../../parts/controls.js';
import {Difference} from '../../parts/diff-view.js';
import {openOverPage} from '../../parts/over-page.js';
import {State, useResource} from '../../parts/state.js';
import {Visible} from '../../parts/visible.js';
import {link} from '../../routes.js';
import {WayBack, useWayBack} from '../keys/way-back.js';
import {managerOf} from './manager.js';
import {comparable, readVersion, readableAt} from './versions.js';

/** What a version has changed, and the way back to it. */
export function Version({entry, version, before, newest, seen, compactRevision, onChange}) {
  useSession();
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
  const putBack = () =>
    openOverPage(PutBack, {request: {range: {key}, revision, seen}, modRevision: wanted.modRevision, onDone: onChange});
  return html`<section class="version">
    <header class="row">
      <h2>${t(title(version), {revision: version.modRevision})}</h2>
      ${!deletion && html`<a class="button" href=${link('key', {key, revision})}>${t('key.showVersion')}</a>`}
      ${undoable && canWrite(key) && html`<${Button} onClick=${putBack}>
        ${t('key.putBack')}<//>`}
    </header>
    <${State} of=${values}>${({old, now, manager}) => html`
      ${manager && html`<p class="manager">${t('key.manager')} <code translate=${false}><${Visible} text=${manager} /></code></p>`}
      ${!before && version.version !== 1 && html`<p class="quiet">${t('parts.noEarlier')}</p>`}
      ${(before || !deletion) && html`<${Difference} ...${comparable(old, now)} />`}`}<//>
  </section>`;
}

function title(version) {
  if (version.type === 'delete') return 'key.deletedAt';
  return version.version === 1 ? 'key.createdAt' : 'key.changedAt';
}

/** Shows what would change before an earlier version comes back. */
function PutBack({request, modRevision, onDone, onClose}) {
  const way = useWayBack(async () => request, '');
  return html`<${WayBack} title=${t('key.putBackTitle', {revision: modRevision})} way=${way} onDone=${onDone} onClose=${onClose}>
    <p class="quiet">${t('key.putBackHint')}</p>
  <//>`;
}
