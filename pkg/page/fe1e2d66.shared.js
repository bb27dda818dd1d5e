import{bd as s}from"./main.js";function u(n,o){let r=` ${n?.[o]??n?.en??n?.zh}`,[e,t]=[" @ask: "," @answer: "].map(i=>s("en",{en:r.split(i)[1]}));return e?{question:e,answer:t}:null}export{u as a};
