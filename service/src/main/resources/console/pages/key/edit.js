import {html} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {AsCommand} from '../../parts/command.js';
import {Button, Copy, Notice} from '../../parts/controls.js';
import {Editor} from '../../parts/editor.js';
import {formatJson, isJson, jsonFault} from '../../parts/json-text.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {useShortcuts} from '../../parts/shortcuts.js';
import {Visible} from '../../parts/visible.js';
import {argument} from '../keys/place.js';
import {Conflict} from './conflict.js';
import {hidden} from './formats.js';
import {useDraft} from './use-draft.js';

/** Changes a value, and never replaces a version that the user has not seen. */
export function EditValue({entry, onClose}) {
  const draft = useDraft(entry, onClose);
  const {base, text, original, comparing, aside} = draft;
  const ready = !draft.busy && !comparing && !draft.tried && (draft.dirty || !base.exists);
  const fault = isJson(original) ? jsonFault(text) : '';
  // Broken JSON is saved only with the button that says so.
  useShortcuts({save: () => ready && !fault && draft.save()});
  return html`
    ${comparing && html`<${Conflict} draft=${draft} />`}
    ${draft.newer && !comparing && html`<${Newer} draft=${draft} />`}
    ${draft.tried && html`<${Unknown} onLook=${draft.look} />`}
    ${draft.notSaved && !draft.newer && html`<${Notice} tone="warn" title=${t('key.notSaved')} />`}
    ${draft.problem && html`<${ProblemNotice} problem=${draft.problem} />`}
    ${!comparing && html`
      <${Editor} original=${original} value=${text} label=${t('key.value')} onInput=${draft.setText}
        autofocus />
      ${fault && html`<${Notice} tone="warn" title=${t('key.brokenJson')}><p aria-live="off">${fault}</p><//>`}
      <${Bar} draft=${draft} ready=${ready} broken=${fault !== ''} />`}
    ${aside !== null && html`<section class="section">
      <div class="row"><h2>${t('key.aside')}</h2><${Copy} text=${aside} /></div>
      <pre class="value"><${Visible} text=${aside} blanks=${false} /></pre>
    </section>`}`;
}

function Bar({draft, ready, broken}) {
  const {base, text} = draft;
  return html`<div class="edit-bar">
    <span class="quiet">${invisible(text)}</span>
    ${isJson(text) && html`<${Button} kind="quiet" onClick=${() => draft.setText(formatJson(text))}>
      ${t('key.formatJson')}<//>`}
    <${AsCommand} commands=${commandsOf(base.key, text, base)} />
    <${Button} onClick=${draft.close}>${t('parts.cancel')}<//>
    <${Button} kind=${broken ? 'danger' : 'primary'} disabled=${!ready} onClick=${() => draft.save()}>
      ${t(broken ? 'key.saveAnyway' : 'key.save')}<//>
  </div>`;
}

/** Line ends and a missing newline, which nobody sees in the field. */
function invisible(text) {
  const {ends, newline} = hidden(text);
  return [ends, text !== '' && !newline && t('key.noNewline')].filter(Boolean).join(' · ');
}

/** Tells about a change by others without interrupting the user. */
function Newer({draft}) {
  const {latest, compare} = draft;
  const title = latest.exists ? t('key.changed', {revision: latest.modRevision}) : t('key.deleted');
  const action = html`<${Button} onClick=${compare}>${t('key.compare')}<//>`;
  return html`<${Notice} tone="warn" title=${title} actions=${action} />`;
}

function Unknown({onLook}) {
  const look = html`<${Button} onClick=${onLook}>${t('parts.check')}<//>`;
  return html`<${Notice} tone="warn" title=${t('parts.outcomeUnknown')} actions=${look} />`;
}

function commandsOf(key, text, {modRevision, lease}) {
  const name = argument(key);
  const keepLease = lease ? {keepLease: true} : {};
  // Behind two dashes, nothing looks like an option.
  const args = [...(lease ? ['--ignore-lease'] : []), '--', name, text];
  return {
    metastore: ['put', modRevision ? `--if-revision=${modRevision}` : '--new', ...args],
    etcdctl: ['put', ...args],
    curl: {method: 'PUT', path: 'api/v1/keys/', query: {key: name},
      body: {value: text, ifRevision: modRevision, ...keepLease}},
  };
}
