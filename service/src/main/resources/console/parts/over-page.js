import {Store, useStore} from '../api/store.js';
import {html} from '../lib.js';

/** @type {Store} the dialog with its properties, or null */
const shown = new Store(null);

/**
 * Opens a dialog that stays when its button goes, as one in a row of a list does that other clients change.
 *
 * @template P
 * @param {(props: P & {onClose: () => void}) => any} Dialog
 * @param {P} props
 */
export const openOverPage = (Dialog, props) => shown.set({Dialog, props});

/** The place of such a dialog. */
export function OverPage() {
  const opened = useStore(shown);
  return opened && html`<${opened.Dialog} key=${opened} ...${opened.props} onClose=${() => shown.set(null)} />`;
}
