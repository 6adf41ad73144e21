import {html, useState} from '../../lib.js';
import {sentences, t} from '../../i18n/text.js';
import {Field} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {revisionOf} from '../../parts/revision-time.js';
import {addressOf} from './place.js';

/** Chooses an earlier revision and what divides keys into folders. */
export function ViewOptions({place, onClose}) {
  const [revision, setRevision] = useState(place.revision ? String(place.revision) : '');
  const [delimiter, setDelimiter] = useState(place.delimiter);
  const show = async () => {
    location.hash = addressOf(place, {revision: await revisionOf(revision), delimiter});
  };
  return html`<${Confirm} title=${t('keys.view')} action=${t('keys.show')}
      onConfirm=${show} onClose=${onClose}>
    <${Field} label=${t('keys.revisionOrTime')} value=${revision} onInput=${setRevision}
      autofocus hint=${sentences(t('keys.timeHint'), t('keys.revisionHint'))} />
    <${Field} label=${t('keys.delimiter')} value=${delimiter} onInput=${setDelimiter}
      hint=${t('keys.delimiterHint')} />
  <//>`;
}
