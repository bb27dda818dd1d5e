import{a,b,c}from"./shared.0e331ad5.js";export{c as decode,b as encodingOf,a as unpacked};
