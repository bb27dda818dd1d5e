import{a as r,t as o}from"./shared.4f61eb7e.js";import{b as m}from"./shared.e11781e0.js";var e=p=>o(()=>m(r,p));export{e as a};
