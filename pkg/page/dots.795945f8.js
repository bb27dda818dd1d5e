import{a}from"./shared-dots-share-slides-export.fc76ea4c.js";import"./main.js";export{a as default};
