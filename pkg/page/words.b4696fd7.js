import{a}from"./shared.b592bb07.js";import"./shared.7bfda7d2.js";import"./main.js";export{a as say};
