import{a}from"./shared-dots-share-slides-export.a83f24be.js";import"./main.js";export{a as default};
