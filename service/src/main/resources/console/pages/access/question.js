import {html, useId, useState} from '../../lib.js';
import {boundsOf} from '../../api/ranges.js';
import {t} from '../../i18n/text.js';
import {Field, Select} from '../../parts/controls.js';
import {KeyName, Name, nameText} from '../../parts/key-name.js';
import {ProblemNotice} from '../../parts/problem-notice.js';
import {rich} from '../../parts/rich-text.js';
import {useResource} from '../../parts/state.js';
import {utf8} from '../../parts/bytes.js';
import {link} from '../../routes.js';
import {loadRights} from './accounts.js';
import {PermissionType, RangeName} from './range-name.js';
import {decide} from './rights.js';

/** Answers "May alice write /app/x?" and says which role decides it. */
export function Question({users}) {
  const [user, setUser] = useState('');
  const [action, setAction] = useState('write');
  const [kind, setKind] = useState('key');
  const [key, setKey] = useState('');
  const list = useId();
  const rights = useResource(async signal => (user ? loadRights(user, signal) : null), [user]);
  return html`<section class="section question">
    <h2>${t('access.question')}</h2>
    <div class="question-fields">
      <${Field} label=${t('access.user')} value=${user} onInput=${setUser} list=${list} />
      <datalist id=${list}>${users.filter(({name}) => nameText(name) === name)
        .map(({name}) => html`<option value=${name} />`)}</datalist>
      <${Select} label=${t('access.action')} value=${action} onChange=${setAction}
        options=${['read', 'write'].map(value => ({value, text: t(`access.action.${value}`)}))} />
      <${Select} label=${t('access.what')} value=${kind} onChange=${setKind}
        options=${['key', 'prefix'].map(value => ({value, text: t(`access.kind.${value}`)}))} />
      <${Field} label=${t('access.keyOrPrefix')} value=${key} onInput=${setKey}
        placeholder="/app/x" />
    </div>
    <div aria-live="polite">
      ${rights.problem && html`<${ProblemNotice} problem=${rights.problem} />`}
      ${user && !rights.loading && rights.data === null
        && html`<p class="quiet">${t('access.noUser', {name: nameText(user)})}</p>`}
      ${!rights.problem && user && key && rights.data
        && html`<${Answer} user=${user} action=${action} roles=${rights.data}
          wanted=${boundsOf({[kind]: utf8(key)})} shown=${utf8(key)} />`}
    </div>
  </section>`;
}

function Answer({user, action, roles, wanted, shown}) {
  const reasons = decide(roles, action, wanted);
  const key = html`<${KeyName} bytes=${shown} />`;
  if (!reasons) {
    return html`<p><strong class="bad">${t('access.no')}</strong>${' '}
      ${rich(`access.denied.${action}`, {user: nameText(user), key})}</p>`;
  }
  return html`<p><strong class="good">${t('access.yes')}</strong>${' '}
    ${reasons.map(({role, ...range}) => html`<span class="reason">
      ${rich('access.byRole', {role: html`<a href=${link('access', {role})}><${Name} text=${role} /></a>`})}
      ${range.key && html` <${PermissionType} type=${range.type} /> <${RangeName} range=${range} />`}
    </span>`)}</p>`;
}
