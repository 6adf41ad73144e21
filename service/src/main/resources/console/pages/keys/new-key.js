import {html, useState} from '../../lib.js';
import {Problem, put} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {textOf, utf8} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Field} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {Editor} from '../../parts/editor.js';
import {go} from '../../routes.js';

/** Creates a key, but never replaces one. */
export function NewKey({place, onClose}) {
  const [name, setName] = useState(textOf(place.prefix) ?? '');
  const [value, setValue] = useState('');
  const [ttl, setTtl] = useState('');
  const wrongTtl = !/^\d{0,10}$/.test(ttl.trim());
  const valid = name !== '' && !wrongTtl;
  const body = {value, ifRevision: 0, ...(Number(ttl) > 0 && {ttl: Number(ttl)})};
  const create = async () => {
    const key = utf8(name);
    try {
      await put('api/v1/keys', body, {query: {key}});
    } catch (problem) {
      if (problem.code !== 'REVISION_MISMATCH') throw problem;
      throw new Problem({code: 'EXISTS', detail: t('keys.exists')});
    }
    go('key', {key});
  };
  return html`<${Confirm} title=${t('keys.new')} action=${t('keys.create')} disabled=${!valid}
      onConfirm=${create} onClose=${onClose}>
    <${Field} label=${t('keys.key')} value=${name} onInput=${setName} class="mono" autofocus />
    <div class="field">
      <label>${t('keys.value')}</label>
      <${Editor} original="" value=${value} label=${t('keys.value')} onInput=${setValue} />
    </div>
    <${Field} label=${t('keys.ttl')} value=${ttl} onInput=${setTtl} inputmode="numeric"
      problem=${wrongTtl ? t('leases.ttlWrong') : ''} hint=${t('keys.ttlHint')} />
    <${AsCommand} commands=${{
      metastore: ['put', '--new', ...(body.ttl ? [`--ttl=${body.ttl}s`] : []), '--', name, value],
      curl: {method: 'PUT', path: 'api/v1/keys', query: {key: name}, body},
    }} />
  <//>`;
}
