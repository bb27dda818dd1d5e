// Gives each view that fills the screen an entry in the browser's history, so that Back closes it. These entries lie on
// top of the run's own, and share its address and state. Moving among them never opens the run again.

/**
 * @typedef {{name: string, close: (keepsRun: boolean) => void}} View
 * @typedef {object} Marks added to the state of an entry
 * @property {number} [group] the same in a run's entry and in those of its views
 * @property {string[]} [views] the names of the views that the entry shows, from the bottom
 * @typedef {{state: object | null, address: string}} Entry
 */

export const GALLERY = "gallery";
export const WHY = "why";
/** The views that an address names, by a parameter of the same name. A reload and Forward open them again. */
const ADDRESSED = [GALLERY, WHY];
/**
 * The longest wait for a history traversal. A browser that has dropped the earlier entries never answers a request to
 * go back.
 */
const TRAVERSAL_MS_MAX = 2000;

/** @returns {Marks} */
const marks = () => history.state ?? {};
/** @returns {Entry} */
const presentEntry = () => ({ state: history.state, address: location.href });
/**
 * A URL's query parameters, exactly as written. `URLSearchParams` is avoided because it would escape slashes.
 * @param {{search: string}} address
 */
const parametersOf = ({ search }) => search.split(/[?&]/).filter(Boolean);
/** @param {string} parameter */
const nameOf = (parameter) => parameter.split("=")[0];

/** The views of the present entry. After a reload or Forward, they are still to be opened. */
export const viewsOfEntry = () => marks().views ?? [];

/** @param {import("../run/app.js").App} app */
export function viewHistory(app) {
  if (!app.views) app.setViews(new ViewHistory(app));
  return /** @type {ViewHistory} */ (app.views);
}

class ViewHistory {
  /** @type {View[]} */
  #open = [];
  #group = marks().group;
  /** What the run has last written. The entries below the present one get it when they are reached. */
  #entry = presentEntry();
  /** A new run's entry, which waits until those of the views are left. @type {Entry | null} */
  #next = null;
  /** The timer of a traversal that this class has started. */
  #traversal = 0;
  /** The last `popstate`, and whether it stayed among the entries of the open run. @type {Event | null} */
  #event = null;
  #isInGroup = false;
  /** @type {(() => void)[]} */
  #onSettled = [];

  /** @param {import("../run/app.js").App} app */
  constructor(app) {
    this.app = app;
    // The gallery may be open before the page follows its address.
    addEventListener("popstate", (event) => this.takes(event));
    this.#resume();
  }

  /**
   * Notes that a view has opened.
   * @param {string} name
   * @param {View["close"]} close called on Back, with false if that leads to another run
   * @returns {() => void} notes that it has closed
   */
  enter(name, close) {
    const view = { name, close };
    // Several views may open or close at once.
    const update = () => queueMicrotask(() => this.#update());
    this.#open.push(view);
    update();
    return () => {
      if (!this.#open.includes(view)) return;
      this.#open = this.#open.filter((other) => other !== view);
      update();
    };
  }

  /**
   * Like `history.replaceState`: updates the entry of the current run.
   * @param {object | null} state @param {string} _ @param {string} address
   */
  replaceState(state, _, address) {
    if (this.#next) this.#next = { state, address };
    else this.#entry = { state, address };
    if (!this.#traversal) this.#write("replaceState", viewsOfEntry());
  }

  /**
   * Like `history.pushState`: adds the entry of another run.
   * @param {object | null} state @param {string} _ @param {string} address
   */
  pushState(state, _, address) {
    this.#next = { state, address };
    this.#update();
  }

  /** Resolves when the history has the entries that were asked for. @returns {Promise<void>} */
  settled() {
    return new Promise((resolve) => {
      this.#onSettled.push(resolve);
      this.#update();
    });
  }

  /** Handles a traversal once. @param {Event} event `popstate`, or the `hashchange` after it @returns {boolean} false if it leads to another run */
  takes(event) {
    if (event.type === "popstate" && event !== this.#event) this.#onTraversal((this.#event = event));
    return this.#isInGroup;
  }

  /** Adds or leaves entries, until there is one for each open view. */
  #update() {
    if (this.#traversal) return;
    const [shown, wanted] = [viewsOfEntry(), this.#open.map(({ name }) => name)];
    const excess = this.#next ? shown.length : shown.length - wanted.length;
    if (excess > 0) return this.#goBack(excess);
    if (this.#next) {
      this.#write("replaceState", []);
      [this.#entry, this.#next, this.#group] = [this.#next, null, undefined];
      this.#write("pushState", []);
    }
    if (wanted.length > 0) this.#group ??= Math.random();
    this.#write("replaceState", wanted.slice(0, shown.length));
    for (let count = shown.length + 1; count <= wanted.length; count++)
      this.#write("pushState", wanted.slice(0, count));
    for (const resolve of this.#onSettled.splice(0)) resolve();
  }

  /** @param {number} count */
  #goBack(count) {
    this.#traversal = window.setTimeout(() => {
      this.#traversal = 0;
      this.#write("replaceState", []);
      this.#update();
    }, TRAVERSAL_MS_MAX);
    history.go(-count);
  }

  /** @param {"pushState" | "replaceState"} method @param {string[]} views */
  #write(method, views) {
    const address = new URL(this.#entry.address, location.href);
    // The run's address has Why's parameter, whose value is the property.
    const dropped = views.includes(WHY) ? [GALLERY] : ADDRESSED;
    const others = parametersOf(address).filter((pair) => !dropped.includes(nameOf(pair)));
    // After Forward, the run's address lacks `why` until its next write. A reload in between must still find it.
    if (views.includes(WHY) && !others.map(nameOf).includes(WHY))
      others.push(...parametersOf(location).filter((pair) => nameOf(pair) === WHY));
    address.search = [...others, ...(views.includes(GALLERY) ? [`${GALLERY}=1`] : [])].join("&");
    try {
      history[method]({ ...this.#entry.state, group: this.#group, views }, "", address.href);
      this.app.emit("address");
    } catch {
      // A page in a sandbox has no address of its own. Its views then close only by their buttons.
    }
  }

  /** @param {Event} event */
  #onTraversal(event) {
    const isOwn = this.#traversal !== 0;
    clearTimeout(this.#traversal);
    this.#traversal = 0;
    this.#isInGroup = event.isTrusted && this.#group !== undefined && marks().group === this.#group;
    if (!this.#isInGroup) {
      [this.#group, this.#entry, this.#next] = [marks().group, presentEntry(), null];
      this.#closeFrom(0);
      // The timer lets the page open the address before the entry's views are resumed.
      return void setTimeout(() => this.#resume());
    }
    if (isOwn) return this.#update();
    const views = viewsOfEntry();
    const property = new URLSearchParams(location.search).get(WHY) ?? "";
    this.#closeFrom(views.length);
    this.#write("replaceState", views);
    if (views.length === this.#open.length) return;
    if (views.includes(GALLERY)) this.app.emit("gallery");
    else if (views.at(-1) === WHY) this.app.emit("why", { property });
    else this.#update();
  }

  /** Leaves the entries of views that cannot be opened again, such as a form. */
  #resume() {
    const views = viewsOfEntry();
    if (views.length > 0 && !views.some((name) => ADDRESSED.includes(name))) this.#update();
  }

  /** @param {number} depth */
  #closeFrom(depth) {
    for (const { close } of this.#open.splice(depth).reverse()) close(this.#isInGroup);
  }
}
