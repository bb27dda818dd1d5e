import{u as c}from"./shared-parts-player-rows-tiers.js";import{b as a,c as b}from"./shared-menus-and-forms-parts-player-rows-tiers.js";export{c as createPlayer,a as lastPanic,b as panicOnPurpose};
