import {html, useEffect, useId, useLayoutEffect, useRef, useState} from '../../lib.js';
import {get} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {fromEntry, textOf, utf8} from '../../parts/bytes.js';
import {Button} from '../../parts/controls.js';
import {UNSEEN} from '../../parts/unseen.js';
import {go, read} from '../../routes.js';
import {addressOf, hasQuery, queryOf} from './place.js';
import {QueryFields} from './query.js';

const COMPLETIONS = 20;
const PAUSE_MILLIS = 150;

/** Goes to a key or prefix, with completion; or searches for what is written. */
export function JumpField({place}) {
  const field = useRef(null);
  const list = useId();
  const [text, setText] = useState(place.search || textOf(place.prefix) || '');
  const [query, setQuery] = useState(hasQuery(place) ? queryOf(place) : null);
  const completions = useCompletions(text, place);
  useLayoutEffect(() => {
    if (!read(location.hash).params.jump) return;
    field.current.focus();
    field.current.select();
  }, []);
  const submit = async event => {
    event.preventDefault();
    const bytes = utf8(text);
    if (await exists(bytes, place.revision)) go('key', {key: bytes, revision: place.revision || undefined});
    else location.hash = addressOf(place, {prefix: bytes});
  };
  const search = () => {
    // The field begins with the prefix, which the search is limited to anyway.
    const here = place.search ? '' : textOf(place.prefix) ?? '';
    const wanted = text.startsWith(here) ? text.slice(here.length) : text;
    if (wanted || (query && hasQuery(query))) location.hash = addressOf(place, {search: wanted, ...query});
    else field.current.focus();
  };
  return html`<form class="jump" role="search" onSubmit=${submit}>
    <input ref=${field} value=${text} list=${list} aria-label=${t('shortcuts.jump')}
      placeholder=${t('keys.jump')} autocomplete="off" autocapitalize="off" spellcheck=${false}
      onInput=${event => setText(event.target.value)} />
    <datalist id=${list}>${completions.map(name => html`<option value=${name} />`)}</datalist>
    <${Button} type="submit">${t('keys.go')}<//>
    <${Button} icon="search" onClick=${search}>${t('keys.search')}<//>
    <${Button} icon="filter" label=${t('keys.query')} aria-expanded=${query !== null}
      onClick=${() => setQuery(query ? null : queryOf(place))}>${t('keys.query')}<//>
  </form>
  ${query && html`<${QueryFields} query=${query} onChange=${setQuery} onSearch=${search} />`}`;
}

async function exists(key, revision) {
  if (key.length === 0) return false;
  try {
    const query = {start: key, end: Uint8Array.of(...key, 0), keysOnly: true, limit: 1};
    const {data} = await get('api/v1/keys', revision ? {...query, revision} : query);
    return data.items.length > 0;
  } catch {
    // The page that opens says what is wrong.
    return false;
  }
}

/** Names that begin with the text. Those that are no plain text cannot be in a field. */
function useCompletions(text, {delimiter, revision}) {
  const [names, setNames] = useState([]);
  useEffect(() => {
    const controller = new AbortController();
    const timer = setTimeout(async () => {
      const query = {prefix: utf8(text), delimiter, keysOnly: true, limit: COMPLETIONS};
      try {
        const {data} = await get('api/v1/keys', revision ? {...query, revision} : query,
          {signal: controller.signal});
        const found = [
          ...data.folders.map(folder => fromEntry(folder, 'prefix')),
          ...data.items.map(item => fromEntry(item)),
        ];
        setNames(found.map(textOf).filter(name => name && name !== text && !UNSEEN.test(name)));
      } catch {
        // A field without completions works as well.
      }
    }, PAUSE_MILLIS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [text]);
  return names;
}
