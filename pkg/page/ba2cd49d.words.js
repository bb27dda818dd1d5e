import{a}from"./9f19a965.shared.js";import"./856fa1d8.shared.js";import"./main.js";export{a as analysisText};
