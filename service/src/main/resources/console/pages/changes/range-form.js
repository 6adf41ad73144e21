import {html, useState} from '../../lib.js';
import {t} from '../../i18n/text.js';
import {textOf, utf8} from '../../parts/bytes.js';
import {Button, Field} from '../../parts/controls.js';
import {KeyName} from '../../parts/key-name.js';
import {revisionOf} from '../../parts/revision-time.js';
import {go} from '../../routes.js';

/** Chooses which keys to watch, and from which revision on. */
export function RangeForm({range, from, since}) {
  const [[kind, bytes]] = Object.entries(range);
  const known = textOf(bytes);
  const [name, setName] = useState(known ?? '');
  const [revision, setRevision] = useState(since ?? (from ? String(from) : ''));
  const [problem, setProblem] = useState('');
  const submit = event => {
    event.preventDefault();
    // A name that is no text cannot be in the field, so it stays while the field is empty.
    const target = known === null && name === '' ? range
      : name === known ? {[kind]: bytes} : {prefix: utf8(name)};
    setProblem('');
    revisionOf(revision, 'since').then(
      first => go('changes', {...target, from: first || 'now'}), wrong => setProblem(wrong.message));
  };
  return html`<form class="range-form" role="search" onSubmit=${submit}>
    <${Field} label=${t(kind === 'key' ? 'changes.key' : 'changes.prefix')} value=${name}
      onInput=${setName} placeholder=${t('keys.all')}
      hint=${known === null ? html`<${KeyName} bytes=${bytes} />` : undefined} />
    <${Field} label=${t('changes.from')} value=${revision} onInput=${setRevision}
      placeholder=${t('changes.now')} />
    <${Button} type="submit">${t('changes.watch')}<//>
    ${problem && html`<p class="bad" role="alert">${problem}</p>`}
  </form>`;
}
