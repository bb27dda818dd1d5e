import{a}from"./shared.d52581e4.js";import"./main.js";export{a as SavedTimelines};
