import{b as r}from"./shared-compare-editor-forms-overlays.js";var s=r("words/terms.json"),m=({id:o,protocol:t})=>o===t?"":o;export{s as a,m as b};
