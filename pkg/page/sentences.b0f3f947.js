import{a}from"./shared.f8bc16af.js";import"./main.js";export{a as loadSentences};
