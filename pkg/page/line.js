import{a}from"./shared-line-share.js";import"./shared.js";export{a as default};
