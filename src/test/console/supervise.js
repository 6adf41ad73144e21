// What no page may do: fail, execute a value, break its content security policy, or ask for anything that is not there
// for everybody.
import {readFile} from 'node:fs/promises';
import {repository} from './repository.js';

const OPEN_API = await readFile(repository('service/target/classes/rest/openapi.yaml'), 'utf8');

/** Everything that the console may ask for: its own files, and what is documented for everybody. */
const PATHS = [
  /^\/console\//,
  ...Array.from(OPEN_API.matchAll(/^ {2}(\/.*):$/gm), ([, path]) =>
    new RegExp(`^${path.replace(/\{key\}$/, '.*').replace(/\{\w+\}/g, '[^/]+')}$`)),
];

/** Collects what must not happen on any page, which is at an address below that of the member. */
export async function supervise(page, member) {
  const failures = [];
  page.on('request', request => {
    const url = request.url();
    if (!url.startsWith('http')) return;
    const path = url.startsWith(`${member}/`) ? url.slice(member.length).replace(/[?#].*$/, '') : '';
    if (!PATHS.some(known => known.test(path))) failures.push(new Error(`the page asks for ${url}`));
  });
  page.on('pageerror', error => failures.push(error));
  page.on('dialog', dialog => {
    failures.push(new Error(`a value was executed: ${dialog.message()}`));
    dialog.dismiss();
  });
  await page.exposeFunction('reportViolation', text => failures.push(new Error(text)));
  await page.addInitScript(() => document.addEventListener('securitypolicyviolation', event =>
    window.reportViolation(`${event.violatedDirective} forbids ${event.blockedURI} ${event.sample}`)));
  return failures;
}
