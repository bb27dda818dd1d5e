import{a}from"./2b00066e.shared.js";import"./main.js";export{a as loadSentences};
