// The rows and tiles that the gallery's views share.

import { editBuiltInSource } from "../../run/built-in-source.js";
import { pick } from "../../i18n/i18n.js";
import { pageSettings } from "../../lib/query.js";
import { MANUAL, SITE } from "../../lib/root.js";
import { answerAddress } from "../../ui/answer-address.js";
import { html, keyed } from "../../ui/html.js";
import { nameOf } from "./catalogue.js";

/** @import { Content } from "../../ui/html.js" @import { Entry } from "./catalogue.js" @import { Gallery } from "./gallery.js" */

/** @param {string} id */
export const thumbnail = (id) => keyed(id, html`<svg class="thumbnail" data-picture=${id} aria-hidden="true"></svg>`);

/** The address of an entry that is another page. @param {Entry} entry @param {string} language */
export function addressOf(entry, language) {
  const name = nameOf(entry);
  if (entry.kind === "answer") return answerAddress(name, language);
  if (entry.kind === "manual") return `${MANUAL}${name}.html`;
  if (entry.kind === "comparison") return `${SITE}compare.html?ready=${name}${pageSettings().replace("?", "&")}`;
  return `${SITE}${name}.html${pageSettings()}`;
}

/**
 * @param {Gallery} gallery
 * @param {{title: Content, about: string, open: () => unknown, isCurrent?: boolean, look?: string}} row
 */
export const row = (gallery, { title, about, open, isCurrent = false, look = "" }) => html`
  <button type="button" class="scenario-entry ${look}" aria-current=${isCurrent} @click=${gallery.leaving(open)}>
    <b>${title}</b><span>${about}</span>
  </button>`;

/** @param {Gallery} gallery @param {Entry} entry a run, a lesson or a design */
export const opener = (gallery, entry) => () => {
  if (entry.kind === "run") return gallery.app.run.openScenario(entry.id);
  return entry.kind === "design"
    ? editBuiltInSource(gallery.app, nameOf(entry))
    : gallery.options.lesson(nameOf(entry));
};

/** @param {{id: string, name: string, about: string, isCurrent?: boolean, look?: string}} tile @param {() => unknown} onclick */
export const tile = ({ id, name, about, isCurrent = false, look = "" }, onclick) => html`
  <button type="button" class="tile ${look}" data-tile=${id} title=${about} aria-current=${isCurrent}
    @click=${onclick}>${thumbnail(id)}<span>${name}</span></button>`;

/** @param {Gallery} gallery @param {import("../../core/search-terms.js").Subject} subject @param {string} [look] */
export function subjectTile(gallery, subject, look) {
  const { id } = subject;
  const [name, about] = [pick(gallery.app.language, subject.name), pick(gallery.app.language, subject.about)];
  return tile({ id, name, about, look, isCurrent: id === gallery.present?.subject }, () => gallery.choose(subject));
}
