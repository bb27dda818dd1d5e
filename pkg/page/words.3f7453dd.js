import{a}from"./shared.9ad36cd9.js";import"./shared.e0575aa2.js";import"./main.js";export{a as say};
