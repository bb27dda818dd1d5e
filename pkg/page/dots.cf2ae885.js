import{a}from"./shared-dots-share-slides-export.26d51c72.js";import"./main.js";export{a as default};
