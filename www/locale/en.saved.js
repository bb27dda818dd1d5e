// The words about the branches of saved runs, in English.

export default {
  "saved.noRoom": "The browser’s storage is almost full: it keeps this branch, but not the other branches or Undo.",
  "saved.notRestored": "Only the last branch of your run could be restored, without Undo.",
  "saved.undoEnds": "Undo ends here: a saved run cannot take back a change of its setup or source.",
};
