// The words for the encoding of a user's file, in English.

export default {
  "file.guessed": "{name} is not UTF-8, and was read as {encoding}. If letters look wrong, save it as UTF-8.",
  "file.damaged":
    "line {line}, column {column}: expected UTF-8 text, found a damaged character. Save the file as UTF-8.",
  "file.binary": "line {line}, column {column}: expected UTF-8 text, found binary data.",
};
