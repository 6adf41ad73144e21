import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {textOf, utf8} from '../../parts/bytes.js';
import {Button, Notice} from '../../parts/controls.js';
import {Difference} from '../../parts/diff-view.js';
import {merge} from '../../parts/merge.js';
import {Content} from './content.js';
import {comparable} from './versions.js';

/** Somebody has changed the key: shows both changes, and the text that both began with. */
export function Conflict({draft}) {
  const {base, latest, text, original} = draft;
  const theirs = latest.exists && latest.whole ? textOf(latest.value) : null;
  const merged = theirs === null ? null : merge(original, text, theirs);
  const title = latest.exists ? t('key.changed', {revision: latest.modRevision}) : t('key.deleted');
  return html`<section class="conflict" aria-label=${title}>
    <${Notice} tone="warn" title=${title}><p>${t('key.changedHint')}</p><//>
    <div class="texts">
      <div><h2>${t('key.yours')}</h2>
        <${Difference} before=${base.value} after=${utf8(text)} label=${t('key.yours')} /></div>
      <div><h2>${t('key.theirs')}</h2>
        ${latest.exists
          ? html`<${Difference} ...${comparable({...base, text: null}, {...latest, text: null})} label=${t('key.theirs')} />`
          : html`<p class="quiet">${t('key.missing')}</p>`}</div>
      <div><h2>${t('key.began', {revision: base.modRevision})}</h2>
        <${Content} value=${base.value} whole format=${textOf(base.value) === null ? 'hex' : 'text'} /></div>
    </div>
    <div class="row">
      ${theirs !== null && merged !== null && html`<${Button} kind="primary"
        onClick=${() => draft.rebase(merged)}>${t('key.merge')}<//>`}
      ${theirs !== null && merged === null && html`<${Button} kind="primary"
        onClick=${() => draft.rebase(theirs, text)}>${t('key.onTop')}<//>`}
      <${Button} onClick=${draft.close}>${t('key.takeTheirs')}<//>
      <${Button} kind="danger" onClick=${() => draft.save(latest)}>
        ${t(latest.exists ? 'key.replace' : 'key.createAgain')}<//>
    </div>
  </section>`;
}
