import{a}from"./shared-dots-share-slides-export.7cb4ddd1.js";import"./main.js";export{a as default};
