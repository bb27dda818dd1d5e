// Loads the code of menus and forms, which the first load leaves out, and opens them once it has come.

import { fetchWords } from "../i18n/i18n.js";

/** @template {Pick<typeof import("./popover.js"), "standIn" | "closePopover" | "popoverIsOpen">} Module */
export class OverlayLoader {
  /**
   * The loaded module of menus and forms; null until it has been fetched.
   * @type {Module | null}
   */
  module = null;
  /** @type {Promise<Module> | null} */
  #loading = null;
  /** Counts requests: only the last one opens. */
  #ticket = 0;

  /**
   * @param {import("../run/run-page.js").RunPage} page
   * @param {() => Promise<Module>} fetchModule
   * @param {(module: Module) => unknown} prepare called once it has come, and awaited
   * @param {HTMLElement | ShadowRoot} [root] where overlays are inserted
   */
  constructor(page, fetchModule, prepare, root = document.body) {
    this.page = page;
    this.fetchModule = fetchModule;
    this.prepare = prepare;
    this.root = root;
  }

  /** Fetches the module and its catalogue; if only that fails, English stands in. */
  load() {
    this.#loading ??= this.fetchModule().then(async (module) => {
      await fetchWords(this.page.language).catch(() => {});
      await this.prepare(module);
      return (this.module = module);
    });
    this.#loading.catch(() => (this.#loading = null));
    return this.#loading;
  }

  /**
   * Opens an overlay: at once if the module is there, else when it comes, unless another overlay or run was opened
   * meanwhile. A failed fetch is reported.
   * @param {(module: Module) => void} show
   * @param {() => void} [otherwise] called if it does not open
   */
  open(show, otherwise) {
    const { page } = this;
    const ticket = ++this.#ticket;
    const { playground } = page.run;
    const open = (/** @type {Module} */ module) => {
      if (ticket !== this.#ticket || playground !== page.run.playground) return otherwise?.();
      module.standIn(this.root, page.playback);
      show(module);
    };
    if (this.module) open(this.module);
    else
      this.load().then(open, (error) => {
        if (ticket === this.#ticket) page.reportNotFetched(error);
        otherwise?.();
      });
  }

  /** Closes the open overlay, and cancels one that waits for the module. */
  close() {
    this.#ticket++;
    this.module?.closePopover();
  }

  get isOpen() {
    return this.module?.popoverIsOpen() ?? false;
  }
}
