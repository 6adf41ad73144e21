import {html, useState} from '../../lib.js';
import {canDelete, canWrite, session, useSession} from '../../api/session.js';
import {t} from '../../i18n/text.js';
import {Button, Heading, Notice} from '../../parts/controls.js';
import {Icon} from '../../parts/icons.js';
import {Menu} from '../../parts/menu.js';
import {openOverPage} from '../../parts/over-page.js';
import {useShortcuts} from '../../parts/shortcuts.js';
import {RevisionTime} from '../../parts/revision-time.js';
import {link} from '../../routes.js';
import {Crumbs} from './crumbs.js';
import {DeletePrefix} from './delete-prefix.js';
import {DeletedKeys} from './deleted.js';
import {ExportKeys} from './export.js';
import {ImportKeys} from './import.js';
import {JumpField} from './jump.js';
import {NewKey} from './new-key.js';
import {addressOf, crumbsOf} from './place.js';
import {PutBack} from './put-back.js';
import {ViewOptions} from './view-options.js';

const DIALOGS = {
  create: NewKey, import: ImportKeys, export: ExportKeys, delete: DeletePrefix, view: ViewOptions, deleted: DeletedKeys,
};

/**
 * Title, path, search field and actions of a prefix.
 *
 * @param {{place: import('./place.js').Place, onChange?: () => void}} props
 */
export function Bar({place, onChange}) {
  useSession();
  const [open, setOpen] = useState(null);
  const opening = name => () => setOpen(name);
  const putBack = () => openOverPage(PutBack, {place, onDone: onChange});
  const {folders, rest} = crumbsOf(place.prefix, place.delimiter);
  const above = (rest.length ? folders.at(-1) : folders.at(-2))?.prefix ?? new Uint8Array();
  useShortcuts({
    watch: () => { location.hash = link('changes', {prefix: place.prefix, from: 'now'}); },
    back: () => { location.hash = addressOf(place, {prefix: above}); },
  });
  const Opened = DIALOGS[open];
  return html`
    <${Heading} title=${t('page.keys')}>
      ${canWrite() && html`<${Button} kind="primary" icon="plus" onClick=${opening('create')}>
        ${t('keys.new')}<//>`}
      <${Menu} label=${t('keys.more')} items=${itemsOf(place, opening)} />
    <//>
    <${JumpField} place=${place} />
    <div class="folder">
      <${Crumbs} place=${place} />
      <div class="row">
        <a class="button quiet" href=${link('changes', {prefix: place.prefix, since: '15m'})}>
          <${Icon} name="history" />${t('changes.last.15m')}</a>
        <${Button} kind="quiet" icon="trash" onClick=${opening('deleted')}>${t('keys.showDeleted')}<//>
        ${mayCompare() && html`<${Button} kind="quiet" icon="undo" onClick=${putBack}>${t('keys.restore')}<//>`}
      </div>
    </div>
    ${place.revision > 0 && html`<${Past} place=${place} onRestore=${putBack} />`}
    ${Opened && html`<${Opened} place=${place} onClose=${() => setOpen(null)} onDone=${onChange} />`}`;
}

/** A read-only console still shows what it would change to put keys back. */
const mayCompare = () => canWrite() || session.reason === 'console';

function itemsOf(place, opening) {
  const read = [
    {text: t('keys.view'), icon: 'history', onClick: opening('view')},
    {text: t('keys.watch'), icon: 'changes', href: link('changes', {prefix: place.prefix, from: 'now'})},
    {text: t('keys.export'), icon: 'download', onClick: opening('export')},
  ];
  const put = {text: t('keys.import'), icon: 'upload', onClick: opening('import')};
  const remove = {text: t('keys.delete'), icon: 'trash', danger: true, onClick: opening('delete')};
  return [
    ...read, canWrite() && put, canDelete() && remove,
  ].filter(Boolean);
}

/** Says that the list is not the present, and leads back. */
function Past({place, onRestore}) {
  return html`<${Notice} title=${t('keys.past', {revision: place.revision})}>
    <${RevisionTime} revision=${place.revision} />
    <div class="row">
      <a class="button" href=${addressOf(place, {revision: 0})}>${t('keys.now')}</a>
      ${mayCompare() && html`<${Button} onClick=${onRestore}>${t('keys.restoreThis')}<//>`}
    </div>
  <//>`;
}
