import{a}from"./shared-dots-share-slides-export.2a7bde85.js";import"./main.js";export{a as default};
