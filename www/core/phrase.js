// The text of a phrase, which the core gives as a template and its values.

import { withNames } from "./node-names.js";

/**
 * @import { Phrase } from "../../src/page/types.js"
 * @import { Playground } from "./types.js"
 */

/** @param {Phrase} phrase @returns {string} */
export const inEnglish = (phrase) =>
  typeof phrase === "string"
    ? phrase
    : phrase.template.replace(/\{(\d+)\}/g, (_, index) => inEnglish(phrase.values[index]));

/** A phrase of the core in the page's language. @param {Playground} playground @param {Phrase} phrase */
export const translated = ({ translator }, phrase) => translator?.phrase(phrase) ?? inEnglish(phrase);

/** A translated phrase about this run, with its nodes' names. @param {Playground} playground @param {Phrase} phrase */
export const phraseText = (playground, phrase) => withNames(playground, translated(playground, phrase));
