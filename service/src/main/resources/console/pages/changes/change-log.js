/** The changes that pass a filter: a row for each key, and the latest changes with their values. Pure. */

const ROWS_MAX = 10_000;
const CHANGES_MAX = 1000;

/** For the values of the changes, and again for the names of the rows. */
const BYTES_MAX = 32 << 20;

/**
 * @typedef {Record<string, any>} KeyEvent as the member sends it
 * @typedef {{revision: number, at: number, event: KeyEvent, bare: boolean}} Change `bare` once it has lost its values
 * @typedef {{id: string, last: Change, count: number, deletions: number}} Row
 */

/** About the memory that a change takes. @param {Change} change */
const sizeOf = ({event}) =>
  200 + [event, event.prev ?? {}].reduce((size, {key, key64, value, value64}) =>
    size + [key, key64, value, value64].reduce((sum, text) => sum + (text?.length ?? 0), 0), 0);

/** @param {KeyEvent} event @returns {KeyEvent} */
const withoutValues = ({key, key64, type, version, modRevision, prev}) =>
  ({key, key64, type, version, modRevision, prev: prev && {}});

export class ChangeLog {
  #passes;
  #byKey;
  #total = 0;
  #droppedUpTo = 0;
  #changeBytes = 0;
  #nameBytes = 0;

  /** @type {Change[]} the oldest first */
  #changes = [];

  /** @type {Map<string, Row>} in the order of their last changes */
  #rows = new Map();

  /** It goes on behind the rows that it has returned. A new one would have to skip them all. */
  #oldest = this.#rows.values();

  /**
   * @param {{first: number, byKey?: boolean, passes?: (event: KeyEvent) => boolean}} options the first revision is 0
   *   to begin now; unless `byKey`, each change has a row
   */
  constructor({first, byKey = true, passes = () => true}) {
    this.first = first;
    /** The first revision that has not come yet, or not completely. */
    this.next = first;
    this.#byKey = byKey;
    this.#passes = passes;
  }

  /**
   * Adds the changes of a revision, or some of them. Those that it has already do not count again.
   *
   * @param {{revision: number, events: KeyEvent[]}} change
   * @param {number} at the time in milliseconds since 1970, or 0 for a change of the past
   */
  add({revision, events}, at) {
    for (const event of events.filter(this.#passes)) {
      const id = this.#byKey ? event.key64 ?? `=${event.key}` : String(revision);
      const before = this.#rows.get(id);
      if (before && before.last.revision >= revision) continue;
      const last = {revision, at, event, bare: false};
      const {count = 0, deletions = 0} = before ?? {};
      this.#rows.delete(id);
      this.#rows.set(id, {id, last, count: count + 1, deletions: deletions + Number(event.type === 'delete')});
      this.#changes.push(last);
      this.#total++;
      this.#changeBytes += sizeOf(last);
      if (!before) this.#nameBytes += id.length;
      this.#keepToLimits();
    }
  }

  #keepToLimits() {
    while (this.#changes.length > CHANGES_MAX || (this.#changeBytes > BYTES_MAX && this.#changes.length > 1)) {
      const change = this.#changes.shift();
      this.#changeBytes -= sizeOf(change);
      Object.assign(change, {event: withoutValues(change.event), bare: true});
    }
    while (this.#rows.size > ROWS_MAX || (this.#nameBytes > BYTES_MAX && this.#rows.size > 1)) {
      const {id, last} = this.#oldest.next().value;
      this.#rows.delete(id);
      this.#nameBytes -= id.length;
      this.#droppedUpTo = last.revision;
    }
  }

  /** The number of all changes that it has got. */
  get total() {
    return this.#total;
  }

  /** Notes that all revisions before one have come. @param {number} next */
  reach(next) {
    this.first ||= next;
    this.next = next;
  }

  /**
   * The log of the same revisions with a filter. If this one has dropped a change, it has to get them all again.
   *
   * @param {(event: KeyEvent) => boolean} passes
   */
  narrowed(passes) {
    const log = new ChangeLog({first: this.first, byKey: this.#byKey, passes});
    if (this.#changes.length === this.#total) {
      this.#changes.forEach(({revision, at, event}) => log.add({revision, events: [event]}, at));
      log.next = this.next;
    }
    return log;
  }

  /**
   * @returns {{rows: Row[], changes: Change[], total: number, droppedUpTo: number}} the newest row first, the oldest
   *   change first, the number of all changes, and the revision up to which rows are missing, or 0
   */
  view() {
    return {
      rows: [...this.#rows.values()].reverse(), changes: this.#changes.map(change => ({...change})),
      total: this.#total, droppedUpTo: this.#droppedUpTo,
    };
  }
}
