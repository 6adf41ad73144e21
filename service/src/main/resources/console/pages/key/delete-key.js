import {html, useState} from '../../lib.js';
import {del} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {argument} from '../keys/place.js';

/** Deletes a key if it is still as the user has seen it. */
export function DeleteKey({entry, onClose}) {
  // The dialog stands for the version that was there when it opened.
  const [{key, modRevision}] = useState(entry);
  const headers = {'If-Match': `"${modRevision}"`};
  const confirm = () => del('api/v1/keys/', {query: {key}, headers});
  const name = argument(key);
  return html`<${Confirm} title=${t('key.deleteTitle')} action=${t('key.delete')} danger
      onConfirm=${confirm} onClose=${onClose}>
    <p><${KeyName} bytes=${key} /></p>
    <p class="quiet">${t('key.deleteHint')}</p>
    <${AsCommand} commands=${{
      ...bothTools('del', ...operands(name)),
      curl: {method: 'DELETE', path: 'api/v1/keys/', query: {key: name}, headers},
    }} />
  <//>`;
}
