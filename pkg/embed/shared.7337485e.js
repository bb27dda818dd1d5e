function c(r,i){let e=-1/0,t=0,n=()=>{clearTimeout(t),t=0,e=performance.now(),r()};return()=>{let o=e+i()-performance.now();o<=0?n():t||=window.setTimeout(n,o)}}export{c as a};
