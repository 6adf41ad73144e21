import {html, useId} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {fromEntry, same} from '../../parts/bytes.js';
import {KeyName, nameText} from '../../parts/key-name.js';
import {escaped} from '../../parts/unseen.js';

/** @typedef {import('./job.js').Choices} Choices */

/**
 * The keys of which the data cannot tell whether they belong to an action. A plan names only those without an answer, so the
 * choices keep all of them in their order.
 *
 * @param {{plan?: import('./job.js').Plan, choices: Choices, onChange: (choices: Choices) => void}} props
 */
export function Questions({plan, choices, onChange}) {
  const id = useId();
  const known = choices.questions ?? [];
  const asked = (plan?.questions ?? []).map(question => ({key: fromEntry(question), reason: question.reason}));
  /** @type {import('./job.js').Question[]} */
  const questions = [...known, ...asked.filter(({key}) => !known.some(one => same(one.key, key)))];
  const open = questions.filter(({answer}) => !answer).length;
  const give = (/** @type {number} */ at, /** @type {'with'|'without'} */ answer) =>
    onChange({...choices, questions: questions.with(at, {...questions[at], answer})});
  return questions.length > 0 && html`<div class="plan questions">
    <p role="status"><strong>${open > 0 ? t('undo.questions', {count: open}) : t('undo.answered')}</strong></p>
    <ul aria-label=${t('undo.questionList')}>${questions.map(({key, reason, answer}, at) => html`<li>
      <span><${KeyName} bytes=${key} /><br /><span class="quiet" lang="en">${escaped(reason)}</span></span>
      <span class="row" role="radiogroup" aria-label=${nameText(key)}>
        ${/** @type {const} */ (['with', 'without']).map(one => html`<label class="check">
          <input type="radio" name=${`${id}-${at}`} checked=${one === answer} onChange=${() => give(at, one)} />
          ${t(`undo.answer.${one}`)}</label>`)}
      </span>
    </li>`)}</ul>
  </div>`;
}
