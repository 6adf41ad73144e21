import {html, useState} from '../lib.js';
import {Problem, downloadAddress, open} from '../api/client.js';
import {sessionStore} from '../api/session.js';
import {useStore} from '../api/store.js';
import {entered} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {Dialog} from './dialog.js';
import {save} from './download.js';
import {ProblemNotice} from './problem-notice.js';

/**
 * Saves a response as a file. A link cannot carry the header of a tenant, and would get the data of "default". So in a
 * tenant that was entered, it is a button, and the browser holds the file until it is complete.
 *
 * @param {{path: string, query?: any, file: string, children?: unknown, [attribute: string]: unknown}} props
 */
export function DownloadLink({path, query, file, children, ...rest}) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState(/** @type {Problem|null} */ (null));
  // Each sign-in changes the address.
  useStore(sessionStore);
  if (!entered) return html`<a href=${downloadAddress(path, query).href} download=${file} ...${rest}>${children}</a>`;
  const download = async () => {
    setBusy(true);
    try {
      save(await (await open(path, {query})).blob(), file);
    } catch (failure) {
      setProblem(failure instanceof Problem ? failure : Problem.unreachable(false));
    }
    setBusy(false);
  };
  return html`<button type="button" disabled=${busy} aria-busy=${busy} onClick=${download} ...${rest}>${children}</button>
    ${problem && html`<${Dialog} title=${t('parts.notDownloaded')} onClose=${() => setProblem(null)}>
      <${ProblemNotice} problem=${problem} />
    <//>`}`;
}
