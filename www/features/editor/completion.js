// Completions in the protocol editor: the names that the source code and its language define, chosen by their kind.

/** @typedef {import("../../../crates/web/types/types.js").Name} Name */
/** @typedef {import("@codemirror/autocomplete").CompletionContext} Context */

/**
 * The kinds of names to offer, by the text before the cursor. The first matching entry applies.
 * @type {{before: RegExp, kinds: string[]}[]}
 */
const PLACES = [
  { before: /\brule\(["'][\w-]*$/, kinds: ["rule"] },
  { before: /_timer\(["'][\w-]*$/, kinds: ["timer"] },
  { before: /["'][\w-]*$/, kinds: [] },
  { before: /\bmy\.\w*$/, kinds: ["field"] },
  { before: /\.\w*$/, kinds: ["field", "member", "method"] },
  { before: /^\s*(from|import) +\w*$/, kinds: ["module"] },
  { before: /\w*$/, kinds: ["message", "function", "number", "builtin", "word"] },
];

/**
 * @param {Context} context
 * @param {Name[]} names
 */
export function offered(context, names) {
  const word = context.matchBefore(/[\w-]*/);
  const line = context.state.doc.lineAt(context.pos);
  const before = line.text.slice(0, context.pos - line.from);
  const kinds = PLACES.find((place) => place.before.test(before))?.kinds ?? [];
  // Offer nothing before a word has been started, nor in a comment or in the name of a new function or class.
  const hasBegun = /[\w.]$|\(["']$/.test(before) && !/#|^\s*(def|class) /.test(before);
  if (!word || !(hasBegun || context.explicit)) return null;
  const fitting = names.filter(({ kind }) => kinds.includes(kind));
  if (fitting.length === 0) return null;
  const isName = kinds[0] === "rule" || kinds[0] === "timer";
  const typed = /[\w-]*$/.exec(before)?.[0];
  // If the typed word is already a complete name, no list is needed.
  if (fitting.some(({ text }) => text === typed) && !context.explicit) return null;
  const start = isName ? word.from : context.pos - (/\w*$/.exec(before)?.[0].length ?? 0);
  return {
    from: start,
    options: fitting.map(({ text, form, kind }) => ({
      label: text,
      detail: form === text || kind === "field" ? undefined : form.slice(text.length),
      boost: -kinds.indexOf(kind),
    })),
    validFor: isName ? /^[\w-]*$/ : /^\w*$/,
  };
}
