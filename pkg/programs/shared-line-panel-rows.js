import{r as f}from"./programs.js";function m(o,t,i,r,s,a=9.5){o.beginPath(),o.moveTo(t,i);for(let c of[-.42,.42])o.lineTo(t-a*Math.cos(r+c),i-a*Math.sin(r+c));o.closePath(),f(o,s)}export{m as a};
