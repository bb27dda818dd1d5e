import{a}from"./shared.9f19a965.js";import"./shared.856fa1d8.js";import"./main.js";export{a as analysisText};
