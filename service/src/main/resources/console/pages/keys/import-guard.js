/** Keeps an import from harming Kubernetes. The browser cannot decode its objects, so only the command can check them. */
import {get, Problem} from '../../api/client.js';
import {t} from '../../i18n/text.js';
import {startsWith, textOf, utf8} from '../../parts/bytes.js';

/** How Kubernetes begins a value in protobuf, an encrypted one, and one in CBOR. */
const SIGNATURES = [utf8('k8s\0'), utf8('k8s:enc:'), Uint8Array.of(0xd9, 0xd9, 0xf7)];

/**
 * The top-level folder of an object of Kubernetes, such as /registry/. Null for any other value.
 *
 * @param {{key: Uint8Array, value: Uint8Array}} entry
 */
export function kubernetesFolder({key, value}) {
  const name = textOf(key);
  if (name === null || !isObject(value)) return null;
  return name.slice(0, name.indexOf('/', 1) + 1) || name;
}

/** @param {Uint8Array} value */
function isObject(value) {
  if (SIGNATURES.some(signature => startsWith(value, signature))) return true;
  const text = textOf(value);
  if (!text?.includes('"apiVersion"')) return false;
  try {
    const json = JSON.parse(text);
    return json.apiVersion !== undefined && typeof json.metadata?.uid === 'string';
  } catch {
    return false;
  }
}

/**
 * @param {string} folder
 * @throws {Problem} unless it is known to have no keys
 */
export async function requireEmpty(folder) {
  const {data} = await get('api/v1/keys', {prefix: utf8(folder), keysOnly: true, limit: 1});
  if (data.items.length > 0 || data.continue || data.restricted) {
    throw new Problem({code: 'CONFLICT', detail: t('keys.importKubernetes', {folder})});
  }
}
