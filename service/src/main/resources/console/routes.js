import {base64url, fromBase64} from './parts/bytes.js';

/**
 * The pages in the order of the navigation; each is pages/<name>.js. `main` names the parameter that stands in the
 * path: #/key/<base64url>. All others follow a question mark; bytes have a name that ends in 64. A tenant has no pages
 * `ofCluster`.
 */
export const PAGES = [
  {name: 'overview'},
  {name: 'top'},
  {name: 'keys', main: 'prefix'},
  {name: 'key', main: 'key', within: 'keys'},
  {name: 'changes'},
  {name: 'leases'},
  {name: 'locks'},
  {name: 'members', ofCluster: true},
  {name: 'tenants', ofCluster: true},
  {name: 'access'},
  {name: 'maintenance'},
];

const named = name => PAGES.find(page => page.name === name);

/** The address of a page: link('key', {key: bytes}). @param {any} params text or bytes */
export function link(name, params = {}) {
  const {main} = named(name);
  const query = new URLSearchParams();
  for (const [param, value] of Object.entries(params)) {
    if (param === main || value === undefined || value === null) continue;
    if (value instanceof Uint8Array) query.set(`${param}64`, base64url(value));
    else query.set(param, String(value));
  }
  const path = params[main]?.length ? `/${base64url(params[main])}` : '';
  return `#/${name}${path}${query.size ? `?${query}` : ''}`;
}

/** Opens a page. `replace` leaves no entry in the browser's history. */
export function go(name, params, {replace = false} = {}) {
  const address = link(name, params);
  if (replace) location.replace(address);
  else location.hash = address;
}

/** The page and parameters of an address; the overview for those that do not exist. */
export function read(hash) {
  const [, name = '', path = '', query = ''] = /^#\/([^/?]*)\/?([^?]*)\??(.*)$/.exec(hash) ?? [];
  const page = named(name) ?? PAGES[0];
  const params = {};
  try {
    if (page.main) params[page.main] = fromBase64(path);
    for (const [param, value] of new URLSearchParams(query)) {
      if (param.endsWith('64')) params[param.slice(0, -2)] = fromBase64(value);
      else params[param] = value;
    }
  } catch {
    // Somebody has shortened the address by hand.
  }
  return {page, params};
}
