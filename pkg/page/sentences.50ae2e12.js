import{a}from"./shared.e0575aa2.js";import"./main.js";export{a as loadSentences};
