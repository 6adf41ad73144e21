import {html, useMemo, useState} from '../lib.js';
import {t} from '../i18n/text.js';
import {textOf} from './bytes.js';
import {diffLines, withoutMiddle} from './diff.js';
import {EDITS_MAX} from './edits.js';
import {hexText} from './hex.js';
import {formatJson, isJson} from './json-text.js';
import {Visible} from './visible.js';

/** More lines than this appear only on request. */
const LINES_MAX = 400;

/** Longer lines of JSON are hard to compare. */
const LINE_MAX = 80;

const SIGNS = {same: ' ', removed: '−', added: '+'};

/** Values that are no text are compared in hexadecimal. */
function readable(before, after) {
  const texts = [textOf(before), textOf(after)];
  return texts.includes(null)
    ? [before, after].map(bytes => hexText(bytes, {positions: false})) : texts;
}

/** JSON in one long line is compared entry by entry, unless only its blanks differ. */
function inLines(texts) {
  const oneLine = text => text === '' || (!text.trim().includes('\n') && isJson(text));
  if (!texts.every(oneLine) || texts.every(text => text.length <= LINE_MAX)) return texts;
  const [before, after] = texts.map(text => text && `${formatJson(text)}\n`);
  return before === after ? texts : [before, after];
}

/**
 * The differences between two values.
 *
 * @param {{before: Uint8Array|string, after: Uint8Array|string, label?: string, part?: boolean}} props `part` if these
 *   are only the beginnings of the values
 */
export function Difference({part, ...props}) {
  return html`${part && html`<p class="quiet">${t('key.partCompared')}</p>`}<${Lines} ...${props} />`;
}

function Lines({before, after, label}) {
  const [all, setAll] = useState(false);
  const lines = useMemo(() => {
    const texts = typeof before === 'string' ? [before, after] : readable(before, after);
    const [old, now] = inLines(texts);
    return withoutMiddle(diffLines(old, now));
  }, [before, after]);
  if (lines.every(line => line.type === 'gap')) {
    return html`<p class="quiet">${t('parts.noDifference')}</p>`;
  }
  const shown = all ? lines : lines.slice(0, LINES_MAX);
  const [removed, added] = ['removed', 'added'].map(type => lines.filter(line => line.type === type).length);
  const rough = removed > 0 && added > 0 && removed + added > EDITS_MAX;
  return html`${rough && html`<p class="quiet">${t('parts.roughDifference')}</p>`}
  <div class="diff" role="group" aria-label=${label ?? t('parts.difference')} tabindex="0">
    ${shown.map(line => html`<${DiffLine} line=${line} />`)}
    ${shown.length < lines.length && html`<button type="button" onClick=${() => setAll(true)}>
      ${t('parts.moreLines', {count: lines.length - shown.length})}</button>`}
  </div>`;
}

function DiffLine({line}) {
  const {type, text, words} = line;
  if (type === 'gap') return html`<div class="gap">${t('parts.sameLines', {count: line.count})}</div>`;
  const content = words
    ? words.map(word => (word.changed ? html`<mark>${visible(word.text)}</mark>` : visible(word.text)))
    : visible(text);
  return html`<div class=${type}>
    <i aria-label=${type === 'same' ? undefined : t(`parts.${type}`)}>${SIGNS[type]}</i>
    <span>${content}${type !== 'same' && !text.endsWith('\n') && html`<em>${t('parts.noNewline')}</em>`}</span>
  </div>`;
}

const visible = text => html`<${Visible} text=${text.replace(/\n$/, '')} blanks=${false} />`;
