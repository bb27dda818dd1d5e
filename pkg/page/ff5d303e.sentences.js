import{a}from"./856fa1d8.shared.js";import"./main.js";export{a as loadSentences};
