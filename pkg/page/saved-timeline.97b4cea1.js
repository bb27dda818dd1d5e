import{a}from"./shared.778d1d32.js";import"./shared.e51a2fe2.js";import"./main.js";export{a as SavedTimelines};
