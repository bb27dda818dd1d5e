import{a}from"./shared.cbbe5cb5.js";import"./shared.a077d65b.js";import"./main.js";export{a as SavedTimelines};
