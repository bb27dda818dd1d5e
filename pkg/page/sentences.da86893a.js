import{a}from"./shared.856fa1d8.js";import"./main.js";export{a as loadSentences};
