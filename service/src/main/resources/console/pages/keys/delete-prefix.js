import {html, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {fromEntry, prefixEnd, toEntry} from '../../parts/bytes.js';
import {AsCommand, bothTools} from '../../parts/command.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {State, useResource} from '../../parts/state.js';
import {AT_ONCE_MAX, deleteAtOnce, deleteInSteps, deletion} from './delete-range.js';
import {argument} from './place.js';

/** How many keys there are at which revision, and the first and last one. */
async function look(prefix, signal) {
  const query = {prefix, keysOnly: true, limit: 1};
  const {data} = await get('api/v1/keys', {...query, count: true}, {signal});
  const {items: [first], count, countIsExact: exact, revision} = data;
  const last = exact && count > 1 && count <= AT_ONCE_MAX
    ? (await get('api/v1/keys', {...query, order: 'descending'}, {signal})).data.items[0] : undefined;
  return {revision, count, exact, first: first && fromEntry(first), last: last && fromEntry(last)};
}

/** Deletes all keys with a prefix after showing how many there are. */
export function DeletePrefix({place, onClose, onDone}) {
  const {prefix} = place;
  const [deleted, setDeleted] = useState(0);
  const found = useResource(signal => look(prefix, signal));
  const {revision, count = 0, exact = true} = found.data ?? {};
  const steps = !exact || count > AT_ONCE_MAX;
  const confirm = async () => {
    try {
      await (steps ? deleteInSteps(prefix, revision, setDeleted) : deleteAtOnce(prefix, revision));
      onDone?.();
    } catch (problem) {
      // The next attempt is for the keys that are there by then.
      found.reload();
      throw problem;
    }
  };
  const title = exact ? t('keys.deleteTitle', {count}) : t('keys.deleteMany', {count});
  return html`<${Confirm} title=${found.data ? title : t('keys.delete')} action=${t('keys.deleteAction')}
      danger typeToConfirm=${prefix.length ? nameText(prefix) : t('keys.everything')}
      disabled=${count === 0} onConfirm=${confirm} onClose=${onClose}>
    <${State} of=${found}>${({first, last}) => html`
      <dl class="facts">
        ${prefix.length > 0 && html`<dt>${t('keys.from')}</dt><dd><${KeyName} bytes=${prefix} /></dd>`}
        ${prefixEnd(prefix) && html`<dt>${t('keys.before')}</dt>
          <dd><${KeyName} bytes=${prefixEnd(prefix)} /></dd>`}
        ${first && html`<dt>${t('keys.first')}</dt><dd><${KeyName} bytes=${first} /></dd>`}
        ${last && html`<dt>${t('keys.last')}</dt><dd><${KeyName} bytes=${last} /></dd>`}
      </dl>
      <p class="quiet">${t(steps ? 'keys.deleteSteps' : 'keys.deleteAtOnce')}</p>
      ${deleted > 0 && html`<p role="status">${t('keys.deleted', {count: deleted})}</p>`}
      <${AsCommand} commands=${{
        ...bothTools('del', '--prefix', ...operands(argument(prefix))),
        curl: {method: 'POST', path: 'api/v1/txn', body: deletion(toEntry(prefix, 'prefix'), revision)},
      }} />`}
    <//>
  <//>`;
}
