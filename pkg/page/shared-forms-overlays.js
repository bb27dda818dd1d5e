import{_ as r}from"./shared.js";function n(t){try{return`compare.html${r()}#${t.run.playground.link(!0).replace(/^#/,"")}`}catch{return`compare.html${r()}`}}export{n as a};
