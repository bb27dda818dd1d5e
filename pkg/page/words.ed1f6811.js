import{a}from"./shared.885f6266.js";import"./shared.dd3d100e.js";import"./main.js";export{a as analysisText};
