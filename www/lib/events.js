// An event emitter whose event names and details are checked by the type checker.

/** @template Events the detail of each event, by its name */
export class Emitter {
  /** @type {Map<keyof Events, Set<(detail: any) => void>>} */
  #listeners = new Map();

  /**
   * @template {keyof Events} Name
   * @param {Name | Name[]} names
   * @param {(detail: Events[Name]) => void} listener
   * @returns {() => void} removes the listener
   */
  on(names, listener) {
    const sets = (Array.isArray(names) ? names : [names]).map((name) => {
      const set = this.#listeners.get(name) ?? new Set();
      this.#listeners.set(name, set);
      return set.add(listener);
    });
    return () => sets.forEach((set) => set.delete(listener));
  }

  /**
   * @template {keyof Events} Name
   * @param {Name} name
   * @param {Events[Name] extends void ? [] : [Events[Name]]} detail
   */
  emit(name, ...detail) {
    for (const listener of this.#listeners.get(name) ?? []) listener(detail[0]);
  }
}
