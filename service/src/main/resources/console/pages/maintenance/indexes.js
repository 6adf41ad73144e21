import {html, useState} from '../../lib.js';
import {del, get, post} from '../../api/client.js';
import {bytes, number, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Badge, Button, Field, Table} from '../../parts/controls.js';
import {Confirm} from '../../parts/dialog.js';
import {KeyName, Name} from '../../parts/key-name.js';
import {operands} from '../../parts/operands.js';
import {useRefresh} from '../../parts/refresh.js';
import {State, useResource} from '../../parts/state.js';

/** @typedef {{name: string, field: string, state: string, keys: number, memoryBytes: number}} Index */

const PATH = 'api/v1/indexes';

/** @param {string} state */
const toneOf = state => (state === 'READY' ? 'good' : state === 'BUILDING' ? 'quiet' : 'warn');

/** The indexes that searches use, as this member has them. @param {{mayChange: boolean}} props */
export function Indexes({mayChange}) {
  const [adding, setAdding] = useState(false);
  const [removing, setRemoving] = useState('');
  const state = useResource(signal => get(PATH, {}, {signal}));
  useRefresh(state);
  const close = () => {
    setAdding(false);
    setRemoving('');
    state.reload();
  };
  /** @type {{title: string, cell: (index: Index) => unknown}[]} */
  const columns = [
    {title: t('indexes.name'), cell: index => html`<${Name} text=${index.name} />`},
    {title: t('indexes.prefix'), cell: index => html`<${KeyName} bytes=${fromEntry(index, 'prefix')} />`},
    {title: t('indexes.field'), cell: index => html`<span class="mono"><${Name} text=${index.field} /></span>`},
    {title: t('indexes.state'), cell: index => html`<${Badge} tone=${toneOf(index.state)}>${t(`indexes.state.${index.state}`)}<//>`},
    {title: t('indexes.keys'), cell: index => number(index.keys)},
    {title: t('indexes.memory'), cell: index => bytes(index.memoryBytes)},
  ];
  const removal = {title: t('indexes.actions'), cell: (/** @type {Index} */ {name}) => html`
    <${Button} kind="quiet" onClick=${() => setRemoving(name)}>${t('indexes.remove')}<//>`};
  return html`<section class="section">
    <header class="section-head">
      <h2>${t('indexes.title')}</h2>
      ${mayChange && html`<${Button} onClick=${() => setAdding(true)}>${t('indexes.add')}<//>`}
    </header>
    <${State} of=${state}>${(/** @type {{items: Index[]}} */ {items}) => items.length > 0 && html`
      <${Table} label=${t('indexes.title')} rows=${items} rowKey=${(/** @type {Index} */ index) => index.name}
        columns=${mayChange ? [...columns, removal] : columns} />`}<//>
    <p class="quiet after-table">${t('indexes.hint')}</p>
    ${adding && html`<${Add} onClose=${close} />`}
    ${removing && html`<${Confirm} title=${t('indexes.removeTitle', {name: removing})} action=${t('indexes.remove')}
        onConfirm=${() => del(`${PATH}/${removing}`)} onClose=${close}>
      <p>${t('indexes.removeHint')}</p>
      <${AsCommand} commands=${{metastore: ['index', 'remove', ...operands(removing)], curl: {method: 'DELETE', path: `${PATH}/${removing}`}}} />
    <//>`}
  </section>`;
}

/** @param {{onClose: () => void}} props */
function Add({onClose}) {
  const [name, setName] = useState('');
  const [prefix, setPrefix] = useState('');
  const [field, setField] = useState('');
  const body = {name, prefix, field};
  return html`<${Confirm} title=${t('indexes.add')} action=${t('indexes.addAction')} disabled=${!name || !field}
      onConfirm=${() => post(PATH, body)} onClose=${onClose}>
    <${Field} label=${t('indexes.name')} value=${name} onInput=${setName} placeholder="by-node" autocapitalize="off" autofocus />
    <${Field} label=${t('indexes.prefix')} value=${prefix} onInput=${setPrefix} placeholder="/registry/pods/" class="mono"
      autocapitalize="off" />
    <${Field} label=${t('indexes.field')} value=${field} onInput=${setField} placeholder="spec.nodeName" class="mono"
      autocapitalize="off" />
    <${AsCommand} commands=${{
      metastore: ['index', 'add', `--prefix=${prefix}`, `--field=${field}`, ...operands(name)],
      curl: {method: 'POST', path: PATH, body},
    }} />
  <//>`;
}
