import{a}from"./shared.6e436e4f.js";import"./shared.e0575aa2.js";import"./main.js";export{a as say};
