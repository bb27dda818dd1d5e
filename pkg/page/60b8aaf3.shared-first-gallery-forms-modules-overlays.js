import{R as t,W as e}from"./main.js";function c(r,n=document.body){let o=t("dialog",{...r,onkeydown:e,onclose:()=>o.remove()});return n.appendChild(o)}export{c as a};
