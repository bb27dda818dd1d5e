// What a code block called `consensus` means, in a page (auto.js) and in the conversion of Markdown (npm/render/).

/**
 * The attributes of the element that takes a block's place. Options are comments in the text, because a block has no
 * attributes that every generator keeps.
 * @param {string} text
 * @returns {{scenario: string, program?: "", code?: ""}}
 */
export const blockAttributes = (text) => ({
  scenario: text.trim(),
  ...(/^\s*program\b.*# *shown\s*$/m.test(text) && { program: "" }),
  ...(/^\s*program\b.*# *stepped\s*$/m.test(text) && { code: "" }),
});
