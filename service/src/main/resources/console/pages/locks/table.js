import {html} from '../../lib.js';
import {number, t} from '../../i18n/text.js';
import {fromEntry} from '../../parts/bytes.js';
import {Badge, Table} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {Revision} from '../../parts/revision-time.js';
import {link} from '../../routes.js';

/** @param {{locks: any[], revision: number, from?: string}} props the revision of the answer */
export function LockTable({locks, revision, from}) {
  const columns = [
    {title: t('locks.name'), grow: true, cell: lock => {
      const name = fromEntry(lock, 'name');
      return html`<a href=${link('locks', {from, name})}><${KeyName} bytes=${name} /></a>`;
    }},
    {title: t('locks.waiting'), numeric: true, cell: lock => html`<${Waiting} lock=${lock} />`},
    {title: t('locks.holder'), wide: true, cell: ({queue: [holder]}) => html`
      <a class="mono" href=${link('leases', {id: holder.lease})}>${holder.lease}</a>`},
    {title: t('locks.since'), numeric: true, wide: true,
      cell: ({queue: [holder]}) => html`<${Since} holder=${holder} revision=${revision} />`},
  ];
  return html`<${Table} label=${t('page.locks')} rows=${locks} columns=${columns}
    rowKey=${lock => lock.name64 ?? `=${lock.name}`} />`;
}

function Waiting({lock}) {
  const count = lock.queue.length - 1;
  if (count === 0) return html`<span class="quiet">0</span>`;
  return html`<${Badge} tone="accent">${number(count)}${lock.more && '+'}<//>`;
}

function Since({holder, revision}) {
  const changes = Math.max(0, revision - holder.createRevision);
  return html`<span title=${t('locks.changesSince', {count: changes})}>
    <${Revision} revision=${holder.createRevision} /></span>`;
}
