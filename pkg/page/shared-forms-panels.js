import{a as l,f as S,n as $,q as g,r as k,t as u,w as d}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share.js";import{ib as y}from"./shared.js";var q=64,w=1e4;function N(e,o,t,a){let{id:n,label:i,value:c,commit:r,problem:F}=o,b=s=>s>=t&&s<=(a??1/0),f=(s,E,v)=>{let I=()=>{let h=document.getElementById(n),x=Number(h.value)+s;b(x)&&r(h.value=String(x))},M=!b(Number(c)+s);return $(E,I,{look:"edge step",label:`${i}: ${v}`,title:v,disabled:M})},m=a===null||a-t<=q,B=l`
    <span class=${m&&"stepper"}>
      ${m&&f(-1,"−",e.less)}
      <input type="number" id=${n} min=${t} max=${a} step="1" inputmode="numeric" aria-describedby="${n}-about"
        aria-invalid=${!!F} .value=${d(n,c)} @change=${u(r)}>
      ${m&&f(1,"+",e.more)}
    </span>`;return p(o,B)}function T(e,o){let{id:t,value:a,commit:n,problem:i}=e,c=l`
    <select id=${t} aria-describedby="${t}-about" aria-invalid=${!!i} @change=${u(n)}>
      ${g(o,a)}
    </select>`;return p(e,c)}function _(e,o){let{id:t,value:a,commit:n,problem:i}=e,c=l`
    <span class="stepper">
      ${o}
      <input type="text" id=${t} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${t}-about" aria-invalid=${!!i} .value=${d(t,a)}
        @change=${u(r=>n(r.trim()))}>
    </span>`;return p(e,c)}function R(e,o){return _(e,$(o,()=>e.commit(String(1+Math.floor(Math.random()*w)))))}function V(e){let{id:o,value:t,commit:a,problem:n}=e,i=l`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!n}
        .checked=${S(t!=="")} @change=${u((c,{checked:r})=>a(r?"true":""))}>
    </label>`;return p(e,i)}function X(e,o,{id:t,text:a,range:n},i){let c={...i,label:y(t,o),text:a};return n.choice?T(c,k(n.choice)):N(e,c,...n.number??[0,0])}function p({id:e,label:o,text:t,unit:a,problem:n,effect:i},c){return l`
    <div class="setting">
      <label for=${e}>${o}${a&&l`<small class="quiet"> ${a}</small>`}</label>
      ${c}
      <p class="quiet about" id="${e}-about" ?hidden=${!t}>${t}</p>
      <p class="problem" role="alert">${n}</p>
      <p class="effect" role="status">${i}</p>
    </div>`}export{N as a,T as b,_ as c,R as d,V as e,X as f};
