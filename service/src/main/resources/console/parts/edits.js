/** The shortest way from one list to another, after Myers' algorithm. */

/** Lists that differ more than this count as replaced, so that the time has a limit. */
export const EDITS_MAX = 1500;

/**
 * @typedef {{type: 'same'|'removed'|'added', text: string}} Edit
 * @param {string[]} before
 * @param {string[]} after
 * @returns {Edit[]} removed entries come before the added ones that take their place
 */
export function edits(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let end = 0;
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const middle = shortest(
    before.slice(start, before.length - end), after.slice(start, after.length - end));
  return [
    ...before.slice(0, start).map(same),
    ...inOrder(middle),
    ...before.slice(before.length - end).map(same),
  ];
}

const same = text => ({type: 'same', text});
const removed = text => ({type: 'removed', text});
const added = text => ({type: 'added', text});

function shortest(before, after) {
  const replaced = [...before.map(removed), ...after.map(added)];
  if (before.length === 0 || after.length === 0) return replaced;
  const rounds = explore(before, after);
  return rounds === null ? replaced : trace(before, after, rounds);
}

/**
 * Finds how far each diagonal reaches with 0, 1, 2, … edits, until one reaches the end.
 *
 * @returns {Int32Array[]|null} what was reached before each round; null beyond the limit
 */
function explore(before, after) {
  const max = Math.min(before.length + after.length, EDITS_MAX);
  const reach = new Int32Array(2 * max + 3);
  const middle = max + 1;
  const rounds = [];
  for (let count = 0; count <= max; count++) {
    rounds.push(reach.slice(middle - count - 1, middle + count + 2));
    for (let diagonal = -count; diagonal <= count; diagonal += 2) {
      const at = middle + diagonal;
      const down = diagonal === -count || (diagonal !== count && reach[at - 1] < reach[at + 1]);
      let x = down ? reach[at + 1] : reach[at - 1] + 1;
      while (x < before.length && x - diagonal < after.length
          && before[x] === after[x - diagonal]) x++;
      reach[at] = x;
      if (x >= before.length && x - diagonal >= after.length) return rounds;
    }
  }
  return null;
}

/** Follows the way back from the end. */
function trace(before, after, rounds) {
  const way = [];
  let x = before.length;
  let y = after.length;
  for (let count = rounds.length - 1; count >= 0; count--) {
    const reach = diagonal => rounds[count][diagonal + count + 1];
    const diagonal = x - y;
    const down = diagonal === -count
      || (diagonal !== count && reach(diagonal - 1) < reach(diagonal + 1));
    const fromX = count === 0 ? 0 : reach(down ? diagonal + 1 : diagonal - 1);
    const fromY = count === 0 ? 0 : fromX - (down ? diagonal + 1 : diagonal - 1);
    while (x > fromX && y > fromY) {
      way.push(same(before[--x]));
      y--;
    }
    if (count > 0) way.push(down ? added(after[--y]) : removed(before[--x]));
  }
  return way.reverse();
}

/** Within each change, what was removed comes first. */
function inOrder(way) {
  const ordered = [];
  let additions = [];
  for (const edit of way) {
    if (edit.type === 'added') {
      additions.push(edit);
      continue;
    }
    if (edit.type === 'same') {
      ordered.push(...additions);
      additions = [];
    }
    ordered.push(edit);
  }
  return [...ordered, ...additions];
}
