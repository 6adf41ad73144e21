import {html, useEffect, useId, useReducer, useState} from '../lib.js';
import {ago, language, t} from '../i18n/text.js';
import {Icon} from './icons.js';

export {Table} from './table.js';

/**
 * @param {{kind?: 'plain'|'primary'|'danger'|'quiet', icon?: string, label?: string,
 *   disabled?: boolean, onClick?: Function, type?: string, children?: any,
 *   [attribute: string]: any}} props a button without text needs a label
 */
export function Button({kind = 'plain', icon, label, children, type = 'button', ...rest}) {
  const only = icon && !children;
  return html`<button type=${type} class=${`button ${kind}${only ? ' only-icon' : ''}`}
      aria-label=${label} title=${label} ...${rest}>
    ${icon && html`<${Icon} name=${icon} />`}${children && html`<span>${children}</span>`}
  </button>`;
}

/**
 * An input with its label.
 *
 * @param {{label: string, value: string, onInput: (value: string) => void, hint?: any,
 *   problem?: string, multiline?: boolean, children?: any, [attribute: string]: any}} props other attributes go to the input
 */
export function Field({label, value, onInput, hint, problem, multiline, children, ...rest}) {
  const id = useId();
  const about = hint || problem ? `${id}-about` : undefined;
  const input = {
    id, value, 'aria-describedby': about, 'aria-invalid': problem ? 'true' : undefined,
    autocomplete: 'off', spellcheck: false, ...rest, onInput: event => onInput(event.target.value),
  };
  return html`<div class="field">
    <label for=${id}>${label}</label>
    ${multiline ? html`<textarea ...${input}></textarea>` : html`<input ...${input} />`}
    ${about && html`<p id=${about} class=${problem ? 'bad' : 'quiet'}>${problem || hint}</p>`}
    ${children}
  </div>`;
}

/** @param {{label: any, checked: boolean, onChange: (checked: boolean) => void}} props */
export function Check({label, checked, onChange}) {
  return html`<label class="check">
    <input type="checkbox" checked=${checked} onChange=${event => onChange(event.target.checked)} />${label}
  </label>`;
}

/**
 * @param {{label: string, value: string, options: {value: string, text: string}[],
 *   onChange: (value: string) => void, quiet?: boolean}} props quiet hides the label from the eye
 */
export function Select({label, value, options, onChange, quiet, ...rest}) {
  const id = useId();
  return html`<div class=${`field ${quiet ? 'inline' : ''}`}>
    <label for=${id} class=${quiet ? 'unseen' : ''}>${label}</label>
    <select id=${id} value=${value} ...${rest} onChange=${event => onChange(event.target.value)}>
      ${options.map(option => html`<option value=${option.value}
        selected=${option.value === value}>${option.text}</option>`)}
    </select>
  </div>`;
}

/**
 * @param {{label: string, tabs: {id: string, title: string}[], value: string,
 *   onChange: (id: string) => void}} props
 */
export function Tabs({label, tabs, value, onChange}) {
  const move = event => {
    const step = {ArrowRight: 1, ArrowLeft: -1}[event.key];
    if (!step) return;
    const at = tabs.findIndex(tab => tab.id === value);
    const next = (at + step + tabs.length) % tabs.length;
    onChange(tabs[next].id);
    event.currentTarget.children[next].focus();
  };
  return html`<div class="tabs" role="tablist" aria-label=${label} onKeyDown=${move}>
    ${tabs.map(({id, title}) => html`<button type="button" role="tab" aria-selected=${id === value}
      tabindex=${id === value ? 0 : -1} onClick=${() => onChange(id)}>${title}</button>`)}
  </div>`;
}

/** A word with a meaning. @param {{tone?: 'good'|'warn'|'bad'|'accent'|'quiet', children?: any}} props */
export function Badge({tone = 'quiet', children}) {
  return html`<span class=${`badge ${tone}`}>${children}</span>`;
}

/** @param {{tone?: 'info'|'good'|'warn'|'bad', title: any, actions?: any, children?: any}} props */
export function Notice({tone = 'info', title, actions, children}) {
  const icon = {info: 'help', good: 'good', warn: 'warn', bad: 'bad'}[tone];
  return html`<div class=${`notice ${tone}`} role=${tone === 'bad' ? 'alert' : 'status'}>
    <${Icon} name=${icon} />
    <div><strong>${title}</strong>${children}</div>
    ${actions}
  </div>`;
}

/** How long ago something was, kept true. @param {{at: number|string|Date}} props */
export function Time({at}) {
  const [, again] = useReducer(count => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(again, 10_000);
    return () => clearInterval(timer);
  }, []);
  const date = new Date(at);
  const exact = new Intl.DateTimeFormat(language, {dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23'});
  return html`<time datetime=${date.toISOString()} title=${exact.format(date)}>${ago(date.getTime())}</time>`;
}

/** How much of something is used. Turns loud above `warn`, a part of 1, unless it is `calm`. */
export function Meter({value, max, label, warn = 0.8, calm = false}) {
  const part = max > 0 ? Math.min(1, value / max) : 0;
  const tone = calm || part < warn ? 'accent' : part >= 0.95 ? 'bad' : 'warn';
  return html`<svg class=${`meter ${tone}`} role="meter" aria-label=${label} aria-valuemin="0"
      aria-valuemax="100" aria-valuenow=${Math.round(part * 100)}>
    <rect class="track" width="100%" height="100%" rx="3" />
    <rect class="value" width=${`${part * 100}%`} height="100%" rx="3" />
  </svg>`;
}

/** The title of a page, with what it does on the right. */
export function Heading({title, note, children}) {
  return html`<header class="heading">
    <div><h1 tabindex="-1">${title}</h1>${note && html`<p class="quiet">${note}</p>`}</div>
    ${children && html`<div class="actions">${children}</div>`}
  </header>`;
}

/** Copies a text. @param {{text: string|(() => string), children?: any}} props */
export function Copy({text, children}) {
  const [done, setDone] = useState(false);
  const copy = async () => {
    await copyText(typeof text === 'function' ? text() : text);
    setDone(true);
    setTimeout(() => setDone(false), 2000);
  };
  return html`<${Button} kind="quiet" icon=${done ? 'good' : 'copy'} onClick=${copy}
    label=${children ? undefined : t('parts.copy')}>${done && children ? t('parts.copied') : children}<//>`;
}

/** Browsers have no clipboard for pages without TLS, so an unseen field does the work there. */
async function copyText(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  const field = document.createElement('textarea');
  field.value = text;
  field.className = 'unseen';
  (document.querySelector('dialog[open]') ?? document.body).append(field);
  field.select();
  document.execCommand('copy');
  field.remove();
}
