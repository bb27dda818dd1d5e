import{a,b,c}from"./shared-auto-element.js";export{b as ConsensusPlayground,a as NAME,c as define};
