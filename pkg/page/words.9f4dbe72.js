import{a}from"./shared.2fb9aac7.js";import"./shared.26dc8805.js";import"./main.js";export{a as analysisText};
