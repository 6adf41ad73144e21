import {html, useState} from '../lib.js';
import {address} from '../api/client.js';
import {session} from '../api/session.js';
import {TENANT_HEADERS, entered} from '../api/tenant.js';
import {t} from '../i18n/text.js';
import {textOf, utf8} from './bytes.js';
import {Button, Copy, Tabs} from './controls.js';
import {Dialog} from './dialog.js';
import {UNSEEN} from './unseen.js';

const PLAIN = /^[\w@%+=:,./-]+$/;

/**
 * An argument as a shell reads it, whatever its bytes are. Null if no shell can pass it on, which is
 * so for the byte 0.
 *
 * @param {string|number|Uint8Array} argument
 */
export function quote(argument) {
  const bytes = argument instanceof Uint8Array ? argument : utf8(String(argument));
  if (bytes.includes(0)) return null;
  const text = textOf(bytes);
  if (text !== null && PLAIN.test(text)) return text;
  if (text !== null && !UNSEEN.test(text)) return `'${text.replaceAll("'", "'\\''")}'`;
  const coded = Array.from(bytes, byte =>
    byte < 32 || byte > 126 || byte === 39 || byte === 92
      ? `\\x${byte.toString(16).padStart(2, '0')}` : String.fromCharCode(byte));
  return `$'${coded.join('')}'`;
}

/** The arguments in one line, or null if one of them cannot be written. */
function line(args) {
  const quoted = args.map(quote);
  return quoted.includes(null) ? null : quoted.join(' ');
}

const thisMember = () => `${location.protocol === 'https:' ? 'https://' : ''}${location.host}`;

/** A command with the options that lead to this cluster as this user. */
function tool(name, args, {member = thisMember(), input = undefined, output = undefined}) {
  const options = [`--endpoints=${member}`];
  if (session.user) options.push(`--user=${session.user}`);
  if (entered) options.push(`--tenant=${entered}`);
  const files = [input && ` < ${quote(input)}`, output && ` > ${quote(output)}`].filter(Boolean);
  const command = line([name, ...options, ...args]);
  return command && command + files.join('');
}

/**
 * @param {{method?: string, path: string, query?: any, headers?: any, body?: any, file?: string}}
 *   request either a body, or a file whose content is sent
 */
function curl({method = 'GET', path, query, headers = {}, body, file}) {
  const args = ['curl'];
  if (file) args.push('-T', file);
  else if (method !== 'GET') args.push('-X', method);
  if (session.user) args.push('-u', session.user);
  Object.entries({...TENANT_HEADERS, ...headers}).forEach(([name, value]) => args.push('-H', `${name}: ${value}`));
  if (body !== undefined) {
    args.push('-H', 'Content-Type: application/json');
    args.push('-d', typeof body === 'string' ? body : JSON.stringify(body));
  }
  return line([...args, address(path, query).href]);
}

/** The same arguments for metastore and etcdctl. */
export const bothTools = (...args) => ({metastore: args, etcdctl: args});

/**
 * A button that shows the same request as a command for a terminal.
 *
 * @param {{commands: {metastore?: any[], etcdctl?: any[], curl?: any, member?: string,
 *   input?: string, output?: string}, label?: string}} props arguments are text or bytes, never passwords. The member
 *   is the address of one that has to do it itself; input and output are names of files
 */
export function AsCommand({commands, label = t('parts.asCommand')}) {
  const [open, setOpen] = useState(false);
  return html`
    <${Button} kind="quiet" icon="command" onClick=${() => setOpen(true)}>${label}<//>
    ${open && html`<${Commands} title=${label} commands=${commands} onClose=${() => setOpen(false)} />`}`;
}

function Commands({title, commands, onClose}) {
  // Etcdctl cannot name a tenant, and would do it in "default".
  const names = (entered ? ['metastore', 'curl'] : ['metastore', 'etcdctl', 'curl']).filter(name => commands[name]);
  const [name, setName] = useState(names[0]);
  const text = name === 'curl' ? curl(commands.curl) : tool(name, commands[name], commands);
  const tabs = names.map(id => ({id, title: id}));
  return html`<${Dialog} title=${title} onClose=${onClose} wide>
    <${Tabs} label=${t('parts.asCommand')} tabs=${tabs} value=${name} onChange=${setName} />
    ${shown(text)}
  <//>`;
}

/** A command of metastore, for what the console cannot do itself. */
export const CommandLine = ({args}) => shown(tool('metastore', args, {}));

/** A command as a member has printed it. @param {{text: string}} props */
export const CommandText = ({text}) => shown(text);

function shown(text) {
  return text === null
    ? html`<p class="quiet">${t('parts.noCommand')}</p>`
    : html`<div class="command"><pre tabindex="0">${text.split(' ').map((word, at) =>
        html`${at > 0 && ' '}<span>${word}</span>`)}</pre><${Copy} text=${text} /></div>`;
}
