// Encodes a form's values for the core (crates/web/src/fields.rs), because functions in the core's lazily loaded
// modules cannot take JavaScript objects.

/** @param {object} form values, lists of values, or lists of pairs */
export const fieldsOf = (form) =>
  Object.entries(form)
    .flatMap(([name, value]) => [value].flat().map((member) => `${name}=${member}`))
    .join("\0");
