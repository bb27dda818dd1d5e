import{a}from"./shared-share-versions.js";import"./shared-overlays-panels-share-versions.js";import"./shared-arrangement-line-panel-rows-share-versions.js";import"./shared.js";export{a as default};
