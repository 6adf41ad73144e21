import {html, useMemo, useState} from '../../lib.js';
import {bytes, t} from '../../i18n/text.js';
import {textOf} from '../../parts/bytes.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Button, Copy, Notice, Tabs} from '../../parts/controls.js';
import {DownloadLink} from '../../parts/download-link.js';
import {Icon} from '../../parts/icons.js';
import {nameText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {useShortcuts} from '../../parts/shortcuts.js';
import {argument} from '../keys/place.js';
import {Content, KubernetesContent} from './content.js';
import {formatsOf} from './formats.js';
import {isKubernetes} from './read-key.js';
import {ReplaceValue} from './replace.js';

/** The last part of the name, without characters that files cannot have. */
const fileName = key => nameText(key).split('/').at(-1).replace(/[^\p{L}\p{N}.-]+/gu, '-') || 'value';

/** Looks at a value in one of several ways. `onEdit` is null if the user cannot change it. */
export function Value({entry, revision, onEdit}) {
  const {key, value, size, whole} = entry;
  const kubernetes = isKubernetes(value);
  const {formats, best} = useMemo(() => formatsOf(entry, kubernetes), [entry]);
  const [chosen, setFormat] = useState(null);
  const format = formats.includes(chosen) ? chosen : best;
  // Some values of Kubernetes happen to be valid text, but nobody could edit them.
  const text = kubernetes ? null : textOf(value);
  const editable = onEdit && whole && text !== null;
  useShortcuts(editable ? {edit: onEdit} : {});
  const rev = revision ? [`--rev=${revision}`] : [];
  const name = argument(key);
  return html`
    <div class="value-bar">
      <${Tabs} label=${t('key.format')} value=${format} onChange=${setFormat}
        tabs=${formats.map(id => ({id, title: t(`key.format.${id}`)}))} />
      <div class="row">
        <${AsCommand} commands=${{
          ...bothTools('get', ...rev, ...operands(name)),
          curl: {path: 'kv/', query: {key: name, revision: revision || undefined}},
        }} />
        ${text !== null && whole && html`<${Copy} text=${text} />`}
        <${DownloadLink} class="button quiet only-icon" path="kv/" query=${{key, revision: revision || undefined}}
          file=${fileName(key)} aria-label=${t('key.download')} title=${t('key.download')}><${Icon} name="download" /><//>
        ${editable && html`<${Button} icon="edit" onClick=${onEdit}>${t('key.edit')}<//>`}
        ${onEdit && !editable && html`<${ReplaceValue} entry=${entry} />`}
      </div>
    </div>
    ${!whole && html`<${Notice} title=${t('key.part', {shown: bytes(value.length), size: bytes(size)})} />`}
    ${kubernetes && format !== 'hex'
      ? html`<${KubernetesContent} entry=${entry} revision=${revision} format=${format} />`
      : html`<${Content} value=${value} whole=${whole} format=${format} />`}`;
}
