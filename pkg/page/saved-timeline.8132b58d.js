import{a}from"./shared.3f88c1e3.js";import"./shared.3c5e760b.js";import"./main.js";export{a as SavedTimelines};
