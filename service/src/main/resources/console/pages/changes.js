import {html, useState} from '../lib.js';
import {t} from '../i18n/text.js';
import {AsCommand} from '../parts/command.js';
import {Button, Heading, Notice} from '../parts/controls.js';
import {save} from '../parts/download.js';
import {nameText} from '../parts/key-name.js';
import {looksLikeFlag} from '../parts/operands.js';
import {ProblemNotice} from '../parts/problem-notice.js';
import {useShortcuts} from '../parts/shortcuts.js';
import {Empty, State, useResource} from '../parts/state.js';
import {link} from '../routes.js';
import {argument} from './keys/place.js';
import {Filters, matches} from './changes/filters.js';
import {ChangeList} from './changes/list.js';
import {RangeForm} from './changes/range-form.js';
import {Periods, firstRevision} from './changes/since.js';
import {useLog} from './changes/use-log.js';

/** Changes as they happen. */
export default function Changes({params}) {
  const range = params.key ? {key: params.key} : {prefix: params.prefix ?? new Uint8Array()};
  // Another range is another log.
  const address = link('changes', params);
  return params.since
    ? html`<${Since} key=${address} range=${range} since=${params.since} />`
    : html`<${Log} key=${address} range=${range} from=${Number(params.from) || 0} />`;
}

function Since({range, since}) {
  const start = useResource(() => firstRevision(since));
  if (start.data) return html`<${Log} range=${range} since=${since} ...${start.data} />`;
  return html`<${Heading} title=${t('page.changes')} /><${RangeForm} range=${range} from=${0} since=${since} />
    <${State} of=${start} />`;
}

function Log({range, from, since, cut}) {
  const log = useLog(range, from);
  const [filter, setFilter] = useState({type: 'all', text: ''});
  const [name] = Object.values(range);
  const shown = log.changes.filter(({event}) => matches(event, filter));
  useShortcuts({back: () => history.back()});
  const write = () => save(
    shown.toReversed().map(({revision, event}) => `${JSON.stringify({revision, ...event})}\n`).join(''),
    'changes.jsonl');
  return html`
    <${Heading} title=${t('page.changes')}>
      <${Button} icon=${log.paused ? 'play' : 'pause'} onClick=${() => log.pause(!log.paused)}>
        ${t(log.paused ? 'changes.resume' : 'changes.pause')}<//>
      <${Button} icon="download" disabled=${shown.length === 0} onClick=${write}>${t('changes.export')}<//>
    <//>
    <${RangeForm} range=${range} from=${from} since=${since} />
    <${Periods} range=${range} since=${since} />
    ${cut && html`<${Notice} title=${t('changes.cut', {revision: from})} />`}
    <div class="list-status">
      <${Filters} filter=${filter} onChange=${setFilter} />
      <span role="status">${t('changes.total', {count: log.total})}</span>
      ${log.total > 0 && html`<${Button} kind="quiet" onClick=${log.clear}>${t('changes.clear')}<//>`}
      <${AsCommand} commands=${commandsOf(range, from)} />
    </div>
    ${log.problem && html`<${ProblemNotice} problem=${log.problem}
      revisionLink=${revision => link('changes', {...range, from: revision})} />`}
    ${shown.length > 0 && html`<${ChangeList} changes=${shown} />`}
    ${shown.length === 0 && !log.problem && html`<${Empty} late=${from > 0}
      title=${t(log.total > 0 ? 'changes.noMatch' : from > 0 ? 'changes.noneSince' : 'changes.waiting')}>
      <p class="quiet">${log.total === 0
        && (name.length ? t('changes.hint', {name: nameText(name)}) : t('changes.hintAll'))}</p>
    <//>`}`;
}

function commandsOf(range, from) {
  const [[kind, bytes]] = Object.entries(range);
  const name = argument(bytes);
  const args = [
    'watch', ...(kind === 'prefix' ? ['--prefix'] : []), ...(from ? [`--rev=${from}`] : []), name,
  ];
  return {
    // After "--", watch expects a program to run, so it has no way to take such a key.
    ...(!looksLikeFlag(name) && {metastore: args, etcdctl: args}),
    curl: {path: 'api/v1/watch', query: {[kind]: name, startRevision: from || undefined}},
  };
}
