import{a as r,t as o}from"./4b5697a5.shared.js";import{b as m}from"./e11781e0.shared.js";var e=p=>o(()=>m(r,p));export{e as a};
