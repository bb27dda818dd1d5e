import{c as a}from"./shared-panel-parts-rows-share.js";import"./shared.js";export{a as default};
