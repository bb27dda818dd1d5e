import{a}from"./shared-dots-share-slides-export.0fd08bac.js";import"./main.js";export{a as default};
