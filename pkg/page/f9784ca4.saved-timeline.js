import{a}from"./80961569.shared.js";import"./3c5e760b.shared.js";import"./main.js";export{a as SavedTimelines};
