import {html, useMemo} from '../lib.js';
import {LevelView} from './keys/level-view.js';
import {isSearch, placeOf} from './keys/place.js';
import {SearchResults} from './keys/search.js';

/** Keys and folders below a prefix, or the results of a search there. */
export default function Keys({params}) {
  const place = useMemo(() => placeOf(params), []);
  return isSearch(place)
    ? html`<${SearchResults} place=${place} />` : html`<${LevelView} place=${place} />`;
}
