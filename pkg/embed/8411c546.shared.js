function c(o,i){let t=-1/0,e=0,n=()=>{clearTimeout(e),e=0,t=performance.now(),o()};return()=>{let r=t+i()-performance.now();r<=0?n():e||=window.setTimeout(n,r)}}export{c as a};
