import {html, useId, useState} from '../../lib.js';
import {Problem, post} from '../../api/client.js';
import {sentences, t} from '../../i18n/text.js';
import {toEntry} from '../../parts/bytes.js';
import {AsCommand} from '../../parts/command.js';
import {Confirm} from '../../parts/dialog.js';
import {possiblePrefixes, requireNoApiServer} from './import-guard.js';
import {EncodingError, eachLine, encodingOf, readKeyLine} from './key-lines.js';

/** Limits of one transaction, well below those of the store. */
const KEYS_MAX = 50;
const BYTES_MAX = 512 << 10;

/** A transaction of its own for each key, so that existing keys do not stop the others. */
function operation({key, value}, overwrite) {
  const put = {op: 'put', ...toEntry(key), ...toEntry(value, 'value')};
  const compare = overwrite ? [] : [{...toEntry(key), createRevision: 0}];
  return {op: 'txn', compare, success: [put]};
}

/** Reads the whole file before anything is written. Returns false if a permission was missing for a check. */
async function check(file) {
  const folders = new Set();
  await eachLineOfFile(file, (line, number) => {
    for (const folder of possiblePrefixes(readLine(line, number))) folders.add(folder);
  });
  return requireNoApiServer(folders);
}

/** Writes the keys of a file. @returns {Promise<{written: number, existing: number}>} */
async function write(file, overwrite, onProgress) {
  const done = {written: 0, existing: 0};
  let batch = [];
  let size = 0;
  const send = async () => {
    if (batch.length === 0) return;
    const {data} = await post('api/v1/txn', {success: batch});
    const written = data.responses.filter(response => response.succeeded).length;
    done.written += written;
    done.existing += batch.length - written;
    batch = [];
    size = 0;
    onProgress({...done});
  };
  await eachLineOfFile(file, async (line, number) => {
    const entry = readLine(line, number);
    const bytes = entry.key.length + entry.value.length;
    if (batch.length === KEYS_MAX || size + bytes > BYTES_MAX) await send();
    batch.push(operation(entry, overwrite));
    size += bytes;
  });
  await send();
  return done;
}

async function eachLineOfFile(file, onLine) {
  try {
    await eachLine(file.stream(), onLine, await encodingOf(file));
  } catch (failure) {
    if (!(failure instanceof EncodingError)) throw failure;
    throw new Problem({code: 'INVALID_ARGUMENT', detail: t('keys.importEncoding')});
  }
}

function readLine(line, number) {
  try {
    return readKeyLine(line);
  } catch {
    throw new Problem({code: 'INVALID_ARGUMENT', detail: t('keys.importLine', {number})});
  }
}

/** Writes the keys of an exported file. */
export function ImportKeys({onClose, onDone}) {
  const [file, setFile] = useState(null);
  const [overwrite, setOverwrite] = useState(false);
  const [done, setDone] = useState(null);
  const [finished, setFinished] = useState(false);
  const [checked, setChecked] = useState(true);
  const id = useId();
  const read = async () => {
    if (finished) return onClose();
    try {
      setChecked(await check(file));
      await write(file, overwrite, setDone);
      setFinished(true);
    } finally {
      onDone?.();
    }
  };
  return html`<${Confirm} title=${t('keys.import')} stay uninterruptible
      action=${finished ? t('parts.close') : t('keys.importAction')} disabled=${!file}
      onConfirm=${read} onClose=${onClose}>
    <p>${t('keys.importHint')}</p>
    <div class="field"><label for=${id}>${t('keys.file')}</label>
      <input id=${id} type="file" onChange=${event => setFile(event.target.files[0] ?? null)} /></div>
    <label class="check"><input type="checkbox" checked=${overwrite}
      onChange=${event => setOverwrite(event.target.checked)} />${t('keys.overwrite')}</label>
    ${!checked && html`<p class="bad">${t('keys.importUnchecked')}</p>`}
    ${done && html`<p role="status">${sentences(
      t('keys.imported', {count: done.written}), t('keys.existing', {count: done.existing}))}</p>`}
    ${file && html`<${AsCommand} commands=${{
      metastore: overwrite ? ['import', '--overwrite'] : ['import'], input: file.name}} />`}
  <//>`;
}
