// A client of a member beside the console: the second writer, and the judge of what the console did.
import {setTimeout as pause} from 'node:timers/promises';
import {runCommand} from './members.js';

const JSON_TYPE = {'Content-Type': 'application/json'};

export const base64 = text => Buffer.from(text).toString('base64url');

/** Waits so long that the next change begins another action. Objects of Kubernetes need the longer pause. */
export const endAction = (ofObjects = false) => pause(ofObjects ? 6100 : 3100);

/** What a member says that had too little time. Everything here may be sent again. */
const BUSY = [503, 504];
const TRIES = 5;

/** Keys and values are text. All calls throw if the member refuses. */
export class Store {
  /** @param {string} url @param {object} [headers] for every request */
  constructor(url, headers = {}) {
    this.url = url;
    this.headers = headers;
  }

  async #send(path, options) {
    for (let tries = 1; ; tries++) {
      const response = await fetch(this.url + path, {...options, headers: {...this.headers, ...options?.headers}});
      if (response.ok) return response;
      const reason = await response.text();
      if (tries === TRIES || !BUSY.includes(response.status)) {
        throw new Error(`${path}: ${response.status} ${reason}`);
      }
    }
  }

  /** @returns {Promise<number>} the revision */
  async put(key, value, query = '') {
    const response = await this.#send(`/kv?key64=${base64(key)}${query}`, {method: 'PUT', body: value});
    return Number(response.headers.get('Metastore-Revision'));
  }

  /** @returns {Promise<string|null>} */
  async get(key) {
    const response = await fetch(`${this.url}/kv?key64=${base64(key)}`, {headers: this.headers});
    return response.status === 404 ? null : response.text();
  }

  /** @returns {Promise<{key: string, value: string, lease?: string, modRevision: number}[]>} */
  async entries(prefix) {
    const response = await this.#send(`/api/v1/keys?prefix64=${base64(prefix)}`, {headers: {Accept: 'application/x-ndjson'}});
    return (await response.text()).trim().split('\n').map(line => JSON.parse(line)).filter(({end}) => !end);
  }

  /** @returns {Promise<{action: number, last: number, what: string}[]>} the newest first */
  async actions(prefix) {
    return (await (await this.#send(`/api/v1/actions?prefix64=${base64(prefix)}`)).json()).data.items;
  }

  /** The values in a folder by the rest of their keys. */
  async below(prefix) {
    return Object.fromEntries((await this.entries(prefix)).map(({key, value}) => [key.slice(prefix.length), value]));
  }

  /** @returns {Promise<string>} the ID of a lease that outlasts the test */
  async grant() {
    return (await this.post('/api/v1/leases', {ttl: 3600})).data.id;
  }

  async revoke(lease) {
    await this.#send(`/api/v1/leases/${lease}`, {method: 'DELETE'});
  }

  /** Runs a command against this member, and does not throw if it fails. */
  command(...words) {
    return runCommand([`--endpoints=${this.url}`, '--command-timeout=60s', ...words]);
  }

  async del(key) {
    await this.#send(`/kv?key64=${base64(key)}`, {method: 'DELETE'});
  }

  /** Writes keys with the same value, a hundred in each revision. */
  async putAll(keys, value = 'x') {
    for (let at = 0; at < keys.length; at += 100) {
      await this.post('/api/v1/batch', {operations: keys.slice(at, at + 100).map(key => ({op: 'put', key, value}))});
    }
  }

  async compact(revision) {
    await this.post('/api/v1/compaction', {revision});
  }

  /** Sends JSON to any path, also of the gateway. */
  async post(path, body, headers = {}) {
    const options = {method: 'POST', headers: {...JSON_TYPE, ...headers}, body: JSON.stringify(body)};
    return (await this.#send(path, options)).json();
  }

  async status() {
    return (await (await this.#send('/api/v1/status')).json()).data;
  }
}
