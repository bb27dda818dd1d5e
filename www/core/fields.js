// A form as the core takes it (crates/web/src/fields.rs): functions in its lazily loaded parts take no objects.

/** @param {object} form values, lists of values, or lists of pairs */
export const fieldsOf = (form) =>
  Object.entries(form)
    .flatMap(([name, value]) => [value].flat().map((member) => `${name}=${member}`))
    .join("\0");
