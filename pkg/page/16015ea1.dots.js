import{a}from"./26d51c72.shared-dots-share-slides-export.js";import"./main.js";export{a as default};
