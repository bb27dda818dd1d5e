import{la as e}from"./main.js";function u(r,o){let n=e(o);return n?{words:r.t("manual.see"),run:()=>{open(n,"_blank","noopener")}}:void 0}export{u as a};
