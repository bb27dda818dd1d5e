// Lays an invisible HTML button over each control of a scene, for the keyboard and screen readers.

import { h } from "../../lib/dom.js";

/** @import { Control } from "../scene.js" */

export class SceneButtons {
  /**
   * The buttons by the key of their control. They are reused, so that a button keeps the focus from step to step.
   * @type {Map<string, {button: HTMLElement, control: Control}>}
   */
  #entries = new Map();

  /** @param {HTMLElement} host covers the canvas, and has no other children */
  constructor(host) {
    this.host = host;
  }

  /** @param {Control[]} controls in tab order */
  update(controls) {
    const keys = new Set(controls.map(({ key }) => key));
    for (const [key, { button }] of this.#entries) {
      if (keys.has(key)) continue;
      button.remove();
      this.#entries.delete(key);
    }
    controls.forEach((control, index) => {
      const old = this.#entries.get(control.key);
      const button = old?.button ?? h("button", { type: "button", class: "scene-button" });
      if (!old) this.host.insertBefore(button, this.host.children[index] ?? null);
      this.#entries.set(control.key, { button, control });
      if (JSON.stringify(old?.control) === JSON.stringify(control)) return;
      const { x, y, w, h: height } = control.bounds;
      Object.assign(button.style, { left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${height}px` });
      for (const [name, value] of Object.entries(control.attributes ?? {})) button.setAttribute(name, value);
    });
  }

  /** The control whose button received an event. @param {Event} event */
  controlOf({ target }) {
    return [...this.#entries.values()].find(({ button }) => button === target)?.control;
  }
}
