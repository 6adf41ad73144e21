import {useEffect, useLayoutEffect, useState} from '../../lib.js';
import {sessionStore} from '../../api/session.js';
import {base64url, textOf, utf8} from '../../parts/bytes.js';
import {foundBy, lookFor, saveValue} from './save-value.js';

/** Texts that the user has not saved, so that they are there when he returns. */
const drafts = new Map();

// They end with the document, whichever page it shows. Those of a former user must not hold up the next one.
addEventListener('beforeunload', event => {
  if (drafts.size > 0 && !sessionStore.value.leaving) event.preventDefault();
});

/** Whether the user has left the key without saving. @param {Uint8Array} key */
export const hasDraft = key => drafts.has(base64url(key));

const IDLE = {busy: false, problem: null, tried: null, notSaved: false};

const textOfEntry = entry => textOf(entry.value) ?? '';

/**
 * A text that the user changes, the version that he began with, and the latest one of the store.
 *
 * @param {import('./read-key.js').Entry} entry the latest version that the page knows
 * @param {() => void} onClose called when the text has been saved
 */
export function useDraft(entry, onClose) {
  const name = base64url(entry.key);
  const [draft, setDraft] = useState(
    () => drafts.get(name) ?? {base: entry, text: textOfEntry(entry), aside: null});
  const [latest, setLatest] = useState(entry);
  const [state, setState] = useState(IDLE);
  const [comparing, compare] = useState(false);
  const {base, text} = draft;
  const dirty = text !== textOfEntry(base);
  useEffect(() => setLatest(entry), [entry]);

  useLayoutEffect(() => {
    // After a conflict, the field may have the other writer's version, and the user's own text is only aside.
    if (dirty || draft.aside !== null) drafts.set(name, draft);
    else drafts.delete(name);
  }, [draft]);

  const close = () => {
    drafts.delete(name);
    onClose();
  };
  const save = async (seen = base) => {
    setState({...IDLE, busy: true});
    try {
      await saveValue(seen, utf8(text));
      close();
    } catch (problem) {
      if (problem.code === 'REVISION_MISMATCH') {
        setLatest(foundBy(problem, entry.key));
        compare(true);
        setState(IDLE);
      } else {
        setState({...IDLE, ...(problem.outcome === 'unknown' ? {tried: seen} : {problem})});
      }
    }
  };
  /** Reads the key after a write without an answer. */
  const look = async () => {
    try {
      const {saved, entry: found} = await lookFor(state.tried, utf8(text));
      if (saved) return close();
      setLatest(found);
      setState({...IDLE, notSaved: true});
    } catch (problem) {
      setState(before => ({...before, problem}));
    }
  };
  const newer = !state.busy && !state.tried && latest.modRevision !== base.modRevision;
  return {
    ...state, base, text, dirty, latest, aside: draft.aside, save, look, close,
    original: textOfEntry(base),
    setText: changed => setDraft(before => ({...before, text: changed})),
    /** Goes on from the latest version. @param {string} [aside] a text to keep in view */
    rebase: (changed, aside = draft.aside) => {
      setDraft({base: latest, text: changed, aside});
      compare(false);
    },
    /** Whether somebody has changed the key, and whether the user looks at both changes. */
    newer,
    comparing: newer && comparing,
    compare: () => compare(true),
  };
}
