import{a}from"./shared.7bfda7d2.js";import"./main.js";export{a as loadSentences};
