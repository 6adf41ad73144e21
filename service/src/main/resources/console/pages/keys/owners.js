/**
 * The rules about owners in Kubernetes, which need a whole plan. A member sees only one step of it.
 * The command has the same rules in WriteOrder and RestoreChecks, and both are tested with owner-cases.json.
 */

/**
 * @typedef {import('./restore-steps.js').Item} Item
 * @typedef {import('./restore-steps.js').LeftOut} LeftOut
 */

/** The key of a namespace of Kubernetes, with the API server's prefix and the name. */
export const NAMESPACE = /^(\/(?:.*\/)?)namespaces\/([a-z0-9][a-z0-9-]*)$/;

/**
 * The items that Kubernetes would delete again, because all their owners are left out.
 *
 * @param {Item[]} items
 * @param {LeftOut[]} leftOut
 * @returns {Set<Item>}
 */
export function orphansAmong(items, leftOut) {
  const absent = new Set(leftOut.filter(item => item.absent).map(item => item.kubernetes?.uid));
  const orphans = new Set();
  for (let known = 0; known < absent.size;) {
    known = absent.size;
    for (const item of items) {
      const object = item.kubernetes;
      if (object?.owners.length && object.owners.every(owner => absent.has(owner))) {
        orphans.add(item);
        absent.add(object.uid);
      }
    }
  }
  return orphans;
}

/**
 * The order of writing. The member says of each object which owners come before and after it. Deletions come last. So does
 * a namespace, because until then no controller can create anything in it.
 *
 * @param {Item[]} items
 * @returns {Item[][]}
 */
export function wavesOf(items) {
  const waves = [];
  let left = items.filter(item => !comesLast(item)).sort((a, b) => Number(isUnreadable(a)) - Number(isUnreadable(b)));
  while (left.length > 0) {
    const waits = heldUpBy(left);
    const ready = left.filter(item => !waits(item));
    // Objects may own each other in a circle.
    if (ready.length === 0) break;
    waves.push(ready);
    left = left.filter(waits);
  }
  return [...waves, left, items.filter(comesLast)].filter(wave => wave.length > 0);
}

/** @param {Item} item */
const comesLast = ({type, key}) => type === 'delete' || NAMESPACE.test(key ?? '');

/** @param {Item} item */
const isUnreadable = ({kubernetes: object}) => Boolean(object?.lost && !object.uid);

/**
 * @param {Item[]} unwritten
 * @returns {(item: Item) => boolean}
 */
function heldUpBy(unwritten) {
  const returning = new Set(unwritten.flatMap(({kubernetes: object}) => (object?.lost && object.uid) || []));
  const laterOwners = new Set(unwritten.flatMap(item => item.kubernetes?.laterOwners ?? []));
  return item => {
    const object = item.kubernetes;
    if (!object) return false;
    if (laterOwners.has(object.uid) || object.earlierOwners.some(owner => returning.has(owner))) return true;
    return object.turn === 'top' ? laterOwners.size > 0 : isUnreadable(item) && returning.size > 0;
  };
}
