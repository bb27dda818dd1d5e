import{a}from"./shared-dots-share-slides-export.d1623412.js";import"./main.js";export{a as default};
