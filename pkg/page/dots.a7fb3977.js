import{a}from"./shared-dots-share-slides-export.c8543c89.js";import"./main.js";export{a as default};
