import{a}from"./shared.175a43ab.js";import"./shared.8e493d1a.js";import"./main.js";export{a as SavedTimelines};
