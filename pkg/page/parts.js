import{a}from"./shared-parts-share.js";import"./shared-panel-parts-rows-share.js";import"./shared.js";export{a as default};
