import {useEffect, useReducer, useRef, useState} from '../../lib.js';
import {watch} from '../../api/events.js';
import {base64url, fromEntry} from '../../parts/bytes.js';
import {useResource} from '../../parts/state.js';
import {lastRow} from './last-row.js';
import {Level} from './level.js';
import {rowOf} from './place.js';
import {readPage} from './read-level.js';

const RELOAD_MILLIS = 1000;

/** Marked rows at most, so that a busy prefix does not fill the memory. */
const MARKS_MAX = 5000;

/** The level of a place as a resource, with marks for the rows that have changed since. */
export function useLevel(place) {
  const [, again] = useReducer(count => count + 1, 0);
  const resource = useResource(async signal => {
    const load = token => readPage(place, token, signal);
    const level = new Level(await load(), load, () => again(null));
    while (level.count <= lastRow() && !level.complete && !level.problem) {
      await level.show(level.count - 1, level.count);
    }
    return level;
  }, []);
  return {...resource, marks: useMarks(place, resource)};
}

/**
 * What has changed since the page was opened. A short list is loaded again by itself; a long one
 * would jump under the eyes of the user.
 *
 * @returns {{rows: Set<string>, revision: number, live: boolean, cut: boolean}} rows as base64, the last change,
 *   whether more will come (users may watch a prefix only if they may read all of it), and whether rows are missing
 */
function useMarks(place, resource) {
  const [marks, setMarks] = useState({rows: new Set(), revision: 0, live: !place.revision, cut: false});
  const current = useRef(resource);
  current.current = resource;
  const ready = resource.data !== undefined;
  useEffect(() => {
    if (!ready || place.revision) return undefined;
    const rows = new Set();
    let timer = 0;
    let cut = false;
    const onChange = ({revision, events}) => {
      for (const event of events) {
        const row = base64url(rowOf(fromEntry(event), place));
        if (rows.size < MARKS_MAX) rows.add(row);
        cut ||= !rows.has(row);
      }
      timer ||= setTimeout(() => {
        timer = 0;
        setMarks({rows: new Set(rows), revision, live: true, cut});
        const {data, reload} = current.current;
        if (data.complete && data.pages.length === 1) reload();
      }, RELOAD_MILLIS);
    };
    const startRevision = current.current.data.revision + 1;
    const onEnd = () => setMarks(before => ({...before, live: false}));
    const close = watch([{prefix: place.prefix}], {startRevision, values: false, onChange, onEnd});
    return () => {
      clearTimeout(timer);
      close();
    };
  }, [ready]);
  return marks;
}
