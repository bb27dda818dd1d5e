var n=t=>typeof t=="string"?t:t.template.replace(/\{(\d+)\}/g,(e,o)=>n(t.values[o])),l=({translator:t},e)=>t?.phrase(e)??n(e);export{n as a,l as b};
