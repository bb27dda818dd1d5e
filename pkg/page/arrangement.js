import{a}from"./shared-arrangement-share.js";import"./shared.js";export{a as default};
