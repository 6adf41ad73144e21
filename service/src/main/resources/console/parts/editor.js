import {html, useLayoutEffect, useRef} from '../lib.js';
import {inField, withLineEnds} from './line-ends.js';

const LINES_MIN = 8;
const LINES_MAX = 32;

/**
 * A text field that changes nothing but what the user changes: line ends stay as they are.
 *
 * @param {{original: string, value: string, label: string, onInput: (text: string) => void,
 *   autofocus?: boolean}} props
 *   `original` is the text with its own line ends
 */
export function Editor({original, value, label, onInput, autofocus, ...rest}) {
  const field = useRef(null);
  const numbers = useRef(null);
  const shown = inField(value);
  // Setting the value again would move the cursor.
  useLayoutEffect(() => {
    if (field.current.value !== shown) field.current.value = shown;
  }, [shown]);
  useLayoutEffect(() => {
    if (autofocus) field.current.focus();
  }, []);
  const count = shown.split('\n').length;
  const lines = Math.max(LINES_MIN, Math.min(LINES_MAX, count + 1));
  const follow = () => { numbers.current.scrollTop = field.current.scrollTop; };
  return html`<div class="numbered"><pre ref=${numbers} aria-hidden="true">${
    Array.from({length: count}, (_, at) => at + 1).join('\n')}</pre><textarea ref=${field} class="editor" aria-label=${label} rows=${lines} wrap="off"
    spellcheck=${false} autocomplete="off" autocapitalize="off" ...${rest} onScroll=${follow}
    onInput=${event => onInput(withLineEnds(original, event.target.value))}></textarea></div>`;
}
