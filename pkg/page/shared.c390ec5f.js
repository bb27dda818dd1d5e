import{$ as r}from"./main.js";function n(t){try{return`compare.html${r()}#${t.run.playground.link(!0).replace(/^#/,"")}`}catch{return`compare.html${r()}`}}export{n as a};
