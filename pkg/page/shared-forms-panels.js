import{a as s,f as w,n as h,q as B,r as E,t as p,v as M,w as x}from"./shared-compare-course-editor-explore-forms-overlays-panels-scenario-share.js";import{W as S,m as v,ra as F}from"./shared.js";function P(t,o=document.body){let e=S("dialog",{...t,onkeydown:M,onclose:()=>e.remove()});return o.appendChild(e)}function j({run:{sheet:t,frame:o}}){return t.invariants.map(e=>({...e,violated:o.checks.find(({id:n})=>n===e.id)?.violated??null})).sort((e,n)=>+(n.violated!==null)-+(e.violated!==null))}function z(t){let{frame:o,sheet:e,playground:n}=t.run,[i]=o.last.violated,a=o.checks.find(r=>r.id===i)?.violated?.why??"",l=e.invariants.find(r=>r.id===i)?.text??"",c=v()?n.preventions(i)[0]:void 0,b=o.rules.filter(({on:r,offAt:f})=>!r||f.length>0).map(r=>r.id),u=e.rules.find(r=>c?r.id===c.rule:b.includes(r.id)&&r.protects.includes(i)),m=u||!v()?[]:n.formulas().filter(({holds:r})=>!r);return{invariant:l,why:a,rule:u,prevention:c,formulas:m}}var q=64,D=1e4;function V(t,o,e,n){let{id:i,label:a,value:l,commit:c,problem:b}=o,u=d=>d>=e&&d<=(n??1/0),m=(d,N,y)=>{let I=()=>{let g=document.getElementById(i),k=Number(g.value)+d;u(k)&&c(g.value=String(k))},T=!u(Number(l)+d);return h(N,I,{look:"edge step",label:`${a}: ${y}`,title:y,disabled:T})},r=n===null||n-e<=q,f=s`
    <span class=${r&&"stepper"}>
      ${r&&m(-1,"−",t.less)}
      <input type="number" id=${i} min=${e} max=${n} step="1" inputmode="numeric" aria-describedby="${i}-about"
        aria-invalid=${!!b} .value=${x(i,l)} @change=${p(c)}>
      ${r&&m(1,"+",t.more)}
    </span>`;return $(o,f)}function _(t,o){let{id:e,value:n,commit:i,problem:a}=t,l=s`
    <select id=${e} aria-describedby="${e}-about" aria-invalid=${!!a} @change=${p(i)}>
      ${B(o,n)}
    </select>`;return $(t,l)}function A(t,o){let{id:e,value:n,commit:i,problem:a}=t,l=s`
    <span class="stepper">
      ${o}
      <input type="text" id=${e} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${e}-about" aria-invalid=${!!a} .value=${x(e,n)}
        @change=${p(c=>i(c.trim()))}>
    </span>`;return $(t,l)}function L(t,o){return A(t,h(o,()=>t.commit(String(1+Math.floor(Math.random()*D)))))}function Q(t){let{id:o,value:e,commit:n,problem:i}=t,a=s`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!i}
        .checked=${w(e!=="")} @change=${p((l,{checked:c})=>n(c?"true":""))}>
    </label>`;return $(t,a)}function U(t,o,{id:e,text:n,range:i},a){let l={...a,label:F(e,o),text:n};return i.choice?_(l,E(i.choice)):V(t,l,...i.number??[0,0])}function $({id:t,label:o,text:e,unit:n,problem:i,effect:a},l){return s`
    <div class="setting">
      <label for=${t}>${o}${n&&s`<small class="quiet"> ${n}</small>`}</label>
      ${l}
      <p class="quiet about" id="${t}-about" ?hidden=${!e}>${e}</p>
      <p class="problem" role="alert">${i}</p>
      <p class="effect" role="status">${a}</p>
    </div>`}export{P as a,j as b,z as c,V as d,_ as e,A as f,L as g,Q as h,U as i};
