function n(t){return t<1e4?`${Math.round(t).toLocaleString("en-US")} ms`:`${Math.round(t)/1e3} s`}export{n as a};
