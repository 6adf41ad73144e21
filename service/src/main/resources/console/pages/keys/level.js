/** Pages that keep their entries in memory: 5,000 entries. */
const PAGES_MAX = 25;

/** Rows before the end at which the next page is loaded. */
const AHEAD = 100;

/**
 * One level of keys at one revision, loaded in pages while the user scrolls. Pages that have not
 * been seen for long keep only their place, and are loaded again when they come into view.
 */
export class Level {
  #load;
  #onChange;
  #loading = false;
  #turn = 0;

  /**
   * @param {{revision: number, entries: any[], next?: string, restricted: boolean}} first
   * @param {(token: string|undefined) => Promise<any>} load gives a page like the first one
   * @param {() => void} onChange called when entries have come, or a problem
   */
  constructor(first, load, onChange) {
    this.revision = first.revision;
    this.restricted = first.restricted;
    this.problem = null;
    this.pages = [];
    this.#load = load;
    this.#onChange = onChange;
    this.#add(undefined, first);
  }

  /** @param {string|undefined} token @param {{entries: any[], next?: string}} page */
  #add(token, {entries, next}) {
    this.pages.push({first: this.count, count: entries.length, token, entries, turn: this.#turn});
    this.next = next;
  }

  /** The entries that are known so far. */
  get count() {
    const last = this.pages.at(-1);
    return last ? last.first + last.count : 0;
  }

  get complete() {
    return this.next === undefined;
  }

  /** The entry of a row, or undefined while it is not in memory. */
  at(index) {
    const page = this.pages.findLast(({first}) => first <= index);
    return page?.entries?.[index - page.first];
  }

  /** Loads what is missing for some rows, one page at a time. */
  async show(first, end) {
    this.#turn++;
    const visible = this.pages.filter(page => page.first < end && page.first + page.count > first);
    visible.forEach(page => { page.turn = this.#turn; });
    const missing = visible.find(page => !page.entries);
    if (this.#loading || (!missing && (this.complete || end + AHEAD < this.count))) return;
    this.#loading = true;
    try {
      const token = missing ? missing.token : this.next;
      const page = await this.#load(token);
      if (missing) missing.entries = page.entries;
      else this.#add(token, page);
      this.problem = null;
      this.#forget();
    } catch (problem) {
      if (problem.name === 'AbortError') return;
      this.problem = problem;
    } finally {
      this.#loading = false;
    }
    this.#onChange();
  }

  #forget() {
    const loaded = this.pages.filter(page => page.entries).sort((a, b) => b.turn - a.turn);
    loaded.slice(PAGES_MAX).forEach(page => { page.entries = null; });
  }
}
