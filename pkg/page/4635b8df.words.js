import{a}from"./5c144098.shared.js";import"./2b00066e.shared.js";import"./main.js";export{a as analysisText};
