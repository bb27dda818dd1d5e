import{a,b,c,d}from"./shared.a25fe4e9.js";export{a as LEGACY_ENCODINGS,c as decode,d as decodeAs,b as unpacked};
