import{a as r,t as o}from"./shared.ed1915c3.js";import{b as m}from"./shared.e11781e0.js";var e=p=>o(()=>m(r,p));export{e as a};
