import{a}from"./ed43d755.shared-dots-share-slides-export.js";import"./main.js";export{a as default};
