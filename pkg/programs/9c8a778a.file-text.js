import{a,b,c}from"./0e331ad5.shared.js";export{c as decode,b as encodingOf,a as unpacked};
