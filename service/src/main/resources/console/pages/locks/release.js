import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Notice} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {operands} from '../../parts/operands.js';
import {argument} from '../keys/place.js';
import {release, releaseTxn} from './lock.js';

/** Says what it means for the holder, before it loses the lock. */
export function Release({holder, waiting, onClose}) {
  return html`<${Confirm} title=${t('locks.releaseTitle')} action=${t('locks.release')} danger
      onConfirm=${() => release(holder)} onClose=${onClose}>
    <${Notice} tone="warn" title=${t('locks.notStopped')}><p>${t('locks.notStoppedHint')}</p><//>
    <p>${waiting > 0 ? t('locks.nextGetsIt') : t('locks.becomesFree')}</p>
    <${AsCommand} commands=${{
      ...bothTools('del', ...operands(argument(fromEntry(holder)))),
      curl: {method: 'POST', path: 'api/v1/txn', body: releaseTxn(holder)},
    }} />
  <//>`;
}
