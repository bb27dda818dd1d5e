import{a}from"./shared.77f030bc.js";import"./shared.7bfda7d2.js";import"./main.js";export{a as say};
