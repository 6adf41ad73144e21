import {html, useEffect, useRef, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Button, Select} from '../../parts/controls.js';
import {parseKeepingText} from '../../parts/json-text.js';
import {operands} from '../../parts/operands.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {Empty} from '../../parts/state.js';
import {VirtualList} from '../../parts/virtual-list.js';
import {Bar} from './bar.js';
import {addressOf, argument, queryOf} from './place.js';
import {FieldTable} from './query.js';
import {keyOf} from './read-level.js';
import {Row, RowTitles} from './row.js';

const HITS_MAX = 1000;

/** The parts of the query that are not empty, as [name, text]. */
const partsOf = place => Object.entries(queryOf(place)).filter(([, text]) => text);

const parametersOf = place => ({
  ...(place.search && {text: place.search, in: place.in}), ...Object.fromEntries(partsOf(place)),
  revision: place.revision || undefined,
});

/** Selected fields may have numbers that are too long for JavaScript. */
const parse = text => parseKeepingText(text, 'fields');

/** Searches step by step, so that the user sees hits early and can stop. */
function useSearch(place) {
  const [state, setState] = useState({hits: [], scanned: 0, skipped: 0, running: true, more: false, problem: null,
    restricted: false, stopped: false, tooLarge: 0, unknownFields: 0, index: '', scanReason: ''});
  const controller = useRef(new AbortController());
  useEffect(() => {
    const {signal} = controller.current;
    const run = async () => {
      const query = {prefix: place.prefix, ...parametersOf(place), limit: 200};
      let hits = [];
      let scanned = 0;
      let skipped = 0;
      let tooLarge = 0;
      let unknownFields = 0;
      let restricted = false;
      let next;
      do {
        const {data} = await get('api/v1/find', {...query, continue: next}, {signal, parse});
        hits = [...hits, ...data.items.map(item => ({...keyOf(item), fields: item.fields}))];
        skipped += (data.encrypted ?? 0) + (data.unreadable ?? 0) - (data.tooLarge ?? 0);
        tooLarge += data.tooLarge ?? 0;
        unknownFields += data.unknownFields ?? 0;
        scanned += data.scanned;
        restricted ||= data.restricted === true;
        next = data.continue;
        const full = hits.length >= HITS_MAX;
        setState({hits, scanned, skipped, running: Boolean(next) && !full, more: Boolean(next) && full, problem: null,
          restricted, stopped: false, tooLarge, unknownFields, index: data.index ?? '', scanReason: data.scanReason ?? ''});
      } while (next && hits.length < HITS_MAX);
    };
    run().catch(problem => {
      if (!signal.aborted) setState(before => ({...before, running: false, problem}));
    });
    return () => controller.current.abort();
  }, []);
  const stop = () => {
    controller.current.abort();
    setState(before => ({...before, running: false, stopped: true}));
  };
  return {...state, stop};
}

/** The keys below a prefix that contain a text or meet conditions. @param {{place: import('./place.js').Place}} props */
export function SearchResults({place}) {
  const {hits, scanned, skipped, tooLarge, unknownFields, running, more, problem, restricted, stopped, stop, index: used, scanReason} =
    useSearch(place);
  const options = ['both', 'key', 'value'].map(value => ({value, text: t(`keys.in.${value}`)}));
  const shown = argument(place.prefix);
  const flags = partsOf(place).map(([name, text]) => `--${name}=${text}`);
  return html`
    <${Bar} place=${place} />
    <div class="list-status">
      ${place.search && html`<${Select} quiet label=${t('keys.searchIn')} value=${place.in} options=${options}
        onChange=${value => { location.hash = addressOf(place, {...place, in: value}); }} />`}
      <span role="status">${t(more ? 'keys.firstHits' : 'keys.hits', {count: hits.length})}
        <span class="quiet"> · ${t('keys.scanned', {count: scanned})}${used && ` ${t('indexes.used', {name: used})}`}</span></span>
      ${scanReason && html`<span>${t('indexes.unused', {reason: scanReason})}</span>`}
      ${skipped > 0 && html`<span>${t('keys.skipped', {count: skipped})}</span>`}
      ${tooLarge > 0 && html`<span class="warn">${t('keys.tooLargeToSearch', {count: tooLarge})}</span>`}
      ${unknownFields > 0 && html`<span class="warn">${t('keys.unknownFields', {count: unknownFields})}</span>`}
      ${restricted && html`<span>${t('keys.restricted')}</span>`}
      ${stopped && html`<span class="warn">${t('keys.stopped')}</span>`}
      ${running && html`<${Button} kind="quiet" onClick=${stop}>${t('keys.stop')}<//>`}
      <${AsCommand} commands=${{
        metastore: ['find', '--prefix', shown, ...flags,
          ...(place.search ? [...(place.in === 'key' ? [] : ['--values']), ...operands(place.search)] : [])],
        curl: {path: 'api/v1/find', query: {prefix: shown, ...parametersOf(place)}},
      }} />
    </div>
    ${problem && html`<${ProblemNotice} problem=${problem} />`}
    ${hits[0]?.fields && html`<${FieldTable} hits=${hits} revision=${place.revision} />`}
    ${hits.length > 0 && !hits[0].fields && html`<${RowTitles} /><${VirtualList} count=${hits.length} label=${t('keys.search')}
      row=${index => html`<${Row} place=${{...place, prefix: place.prefix}} entry=${hits[index]} />`} />`}
    ${hits.length === 0 && !running && !stopped && !problem && html`<${Empty} title=${t('keys.noHits')}>
      <p class="quiet">${t('keys.caseHint')}</p><//>`}`;
}
