import{a}from"./shared.dd3d100e.js";import"./main.js";export{a as loadSentences};
