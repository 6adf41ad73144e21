import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {Notice} from '../../parts/controls.js';
import {quorum} from './quorum.js';

/** "Tolerates 2 failures", in words. */
export function tolerance({mayFail}) {
  if (mayFail < 0) return t('members.noMajority');
  return mayFail === 0 ? t('members.noneMayFail') : t('members.mayFail', {count: mayFail});
}

/** What a change does to the majority. @param {{before: any[], after: any[]}} props members */
export function Effect({before, after}) {
  const [now, then] = [quorum(before), quorum(after)];
  const worse = then.mayFail < now.mayFail;
  const tone = then.mayFail < 0 ? 'bad' : worse ? 'warn' : '';
  return html`
    <div class="effect">
      <${Side} title=${t('members.now')} figures=${now} />
      <span aria-hidden="true">→</span>
      <${Side} title=${t('members.afterwards')} figures=${then} tone=${tone} />
    </div>
    ${then.mayFail < 0 && html`<${Notice} tone="bad" title=${t('members.wouldStop')} />`}`;
}

function Side({title, figures, tone = ''}) {
  return html`<div>
    <span class="quiet">${title}</span>
    <strong>${t('members.voters', {count: figures.voters})}</strong>
    <span class=${tone}>${tolerance(figures)}</span>
  </div>`;
}
