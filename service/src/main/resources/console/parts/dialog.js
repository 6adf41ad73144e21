import {html, useId, useLayoutEffect, useRef, useState} from '../lib.js';
import {t} from '../i18n/text.js';
import {Button, Field} from './controls.js';
import {ProblemNotice} from './problem-notice.js';
import {look} from './state.js';
import {WhichTenant} from './tenant.js';

/**
 * Asks or shows something over the page. Escape closes it, and the focus returns to where it was.
 *
 * @param {{title: any, onClose?: () => void, wide?: boolean, footer?: any, children?: any}} props without onClose
 *   it stays until the page takes it away
 */
export function Dialog({title, onClose, wide = false, footer, children}) {
  const element = useRef(null);
  const id = useId();
  useLayoutEffect(() => {
    const before = document.activeElement;
    const dialog = element.current;
    dialog.showModal();
    /** @type {HTMLElement} */
    const first = dialog.querySelector('[autofocus]');
    first?.focus();
    return () => {
      dialog.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }, []);
  const cancel = event => {
    event.preventDefault();
    onClose?.();
  };
  // Browsers close a dialog at the second Escape without asking.
  const closed = () => {
    if (onClose) onClose();
    else element.current?.showModal();
  };
  return html`<dialog ref=${element} class=${wide ? 'wide' : ''} aria-labelledby=${id}
      onCancel=${cancel} onClose=${() => element.current && closed()}>
    <header>
      <h2 id=${id}>${title}</h2>
      ${onClose && html`<${Button} kind="quiet" icon="close" label=${t('parts.close')}
        onClick=${onClose} />`}
    </header>
    <div class="content">${children}</div>
    ${footer && html`<footer>${footer}</footer>`}
  </dialog>`;
}

/**
 * Asks before something happens. Stays open with the problem if it fails, and with `stay` always. With `uninterruptible`, it
 * cannot be closed while the action runs, and the browser asks before it leaves the page.
 *
 * @param {{title: any, action: string, danger?: boolean, typeToConfirm?: string,
 *   onConfirm: () => Promise<void>, onClose: () => void, disabled?: boolean, stay?: boolean,
 *   uninterruptible?: boolean, wide?: boolean, children?: any}} props
 */
export function Confirm(props) {
  const {title, action, danger, typeToConfirm, onConfirm, onClose, disabled, stay, children} = props;
  const [typed, setTyped] = useState('');
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState(null);
  const ready = !disabled && !busy && (!typeToConfirm || typed === typeToConfirm);
  const locked = busy && props.uninterruptible;
  useLayoutEffect(() => {
    const warn = event => event.preventDefault();
    if (locked) addEventListener('beforeunload', warn);
    return () => removeEventListener('beforeunload', warn);
  }, [locked]);
  const confirm = async event => {
    event.preventDefault();
    if (!ready) return;
    setBusy(true);
    setProblem(null);
    try {
      await onConfirm();
      if (stay) setBusy(false);
      else onClose();
    } catch (failure) {
      setProblem(failure);
      setBusy(false);
    }
  };
  const check = () => {
    onClose();
    look();
  };
  const form = useId();
  const footer = html`
    <${Button} onClick=${onClose} disabled=${locked}>${t('parts.cancel')}<//>
    <${Button} type="submit" form=${form} kind=${danger ? 'danger' : 'primary'}
      disabled=${!ready}>${action}<//>`;
  return html`<${Dialog} title=${title} onClose=${locked ? undefined : onClose} footer=${footer} wide=${props.wide}>
    <form id=${form} onSubmit=${confirm}>
      <${WhichTenant} />
      ${children}
      ${typeToConfirm && html`<${Field} label=${t('parts.typeToConfirm', {text: typeToConfirm})}
        value=${typed} onInput=${setTyped} autofocus />`}
      ${problem && html`<${ProblemNotice} problem=${problem} check=${check} />`}
    </form>
  <//>`;
}
