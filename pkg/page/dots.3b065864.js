import{a}from"./shared-dots-share-slides-export.86d23009.js";import"./main.js";export{a as default};
