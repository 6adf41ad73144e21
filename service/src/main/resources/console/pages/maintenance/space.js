import {html, useState} from '../../lib.js';
import {bytes, t} from '../../i18n/text.js';
import {Badge, Button, Meter, Table} from '../../parts/controls.js';
import {ActionsTitle} from '../../parts/facts.js';
import {Name, nameText} from '../../parts/key-name.js';
import {Defragmentation} from './defragmentation.js';

/** How much of the quota is used, and what defragmentation would return. */
export function Space({status, mayChange, reload}) {
  const [chosen, setChosen] = useState(null);
  const quota = status.member.quotaBytes;
  const responding = status.cluster.members.filter(member => member.state);
  const columns = [
    {title: t('maintenance.member'), cell: ({name, id}) => html`<${Name} text=${name || id} />`},
    {title: t('maintenance.quota', {quota: bytes(quota)}), grow: true, cell: ({name, state}) => (state
      ? html`<${Meter} value=${state.dataBytesInUse} max=${quota} label=${t('maintenance.quotaOf', {name: nameText(name)})} />`
      : html`<${Badge} tone="bad">${t('members.noResponse')}<//>`)},
    {title: t('maintenance.size'), numeric: true, cell: ({state}) => (state ? bytes(state.dataBytes) : '–')},
    {title: t('maintenance.unused'), numeric: true, wide: true,
      cell: ({state}) => (state ? bytes(Math.max(0, state.dataBytes - state.dataBytesInUse)) : '–')},
    ...(mayChange ? [{title: html`<${ActionsTitle} />`, numeric: true, cell: member => member.state && html`
      <${Button} onClick=${() => setChosen([member])}>${t('maintenance.defragment')}<//>`}] : []),
  ];
  return html`<section class="section">
    <header class="section-head">
      <h2>${t('maintenance.space')}</h2>
      ${mayChange && responding.length > 1 && html`<${Button} onClick=${() => setChosen(responding)}>
        ${t('maintenance.defragmentAll')}<//>`}
    </header>
    <${Table} label=${t('maintenance.space')} rows=${status.cluster.members} rowKey=${({id}) => id}
      columns=${columns} />
    <p class="quiet after-table">${t('maintenance.spaceHint')}</p>
    ${chosen && html`<${Defragmentation} members=${chosen} onClose=${() => {
      setChosen(null);
      reload();
    }} />`}
  </section>`;
}
