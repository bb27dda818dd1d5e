import{a}from"./shared.26dc8805.js";import"./main.js";export{a as loadSentences};
