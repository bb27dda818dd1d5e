import{a as N}from"./shared-compare-forms-panels.js";import{a as c,f as B,j as F,n as m,r as M,s as E,u as p,x}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import{lb as S,u as y}from"./shared.js";var R=(t,o)=>m([F("steps"),t.t("why.ask")],()=>t.emit("why",{property:o}),{look:"primary with-icon",name:"why"});var C=({run:t})=>/^protocol \w+ [\w-]/m.test(t.recoveryText)&&!t.hasSource;function q({run:{sheet:t,frame:o}}){return t.invariants.map(e=>({...e,violated:o.checks.find(({id:n})=>n===e.id)?.violated??null})).sort((e,n)=>+(n.violated!==null)-+(e.violated!==null))}function G(t){let{frame:o,sheet:e,playground:n}=t.run,[{id:i,text:s,violated:l}]=q(t).filter(r=>o.last.violated.includes(r.id)),{why:a,state:f}=N(t,l),u=y()?n.preventions(i)[0]:void 0,$=o.rules.filter(({on:r,offAt:h})=>!r||h.length>0).map(r=>r.id),d=e.rules.find(r=>u?r.id===u.rule:$.includes(r.id)&&r.protects.includes(i)),v=d||!y()?[]:n.formulas().filter(({holds:r})=>!r);return{id:i,invariant:s,why:a,state:f,rule:d,prevention:u,formulas:v}}var O=64,V=1e4;function _(t,o,e,n){let{id:i,label:s,value:l,commit:a,problem:f}=o,u=r=>r>=e&&r<=(n??1/0),$=(r,h,w)=>{let T=()=>{let k=document.getElementById(i),g=Number(k.value)+r;u(g)&&a(k.value=String(g))},I=!u(Number(l)+r);return m(h,T,{look:"edge step",label:`${s}: ${w}`,title:w,disabled:I})},d=n===null||n-e<=O,v=c`
    <span class=${d&&"stepper"}>
      ${d&&$(-1,"−",t.less)}
      <input type="number" id=${i} min=${e} max=${n} step="1" inputmode="numeric" aria-describedby="${i}-about"
        aria-invalid=${!!f} .value=${x(i,l)} @change=${p(a)}>
      ${d&&$(1,"+",t.more)}
    </span>`;return b(o,v)}function A(t,o){let{id:e,value:n,commit:i,problem:s}=t,l=c`
    <select id=${e} aria-describedby="${e}-about" aria-invalid=${!!s} @change=${p(i)}>
      ${M(o,n)}
    </select>`;return b(t,l)}function D(t,o){let{id:e,value:n,commit:i,problem:s}=t,l=c`
    <span class="stepper">
      ${o}
      <input type="text" id=${e} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${e}-about" aria-invalid=${!!s} .value=${x(e,n)}
        @change=${p(a=>i(a.trim()))}>
    </span>`;return b(t,l)}function Q(t,o){return D(t,m(o,()=>t.commit(String(1+Math.floor(Math.random()*V)))))}function U(t){let{id:o,value:e,commit:n,problem:i}=t,s=c`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!i}
        .checked=${B(e!=="")} @change=${p((l,{checked:a})=>n(a?"true":""))}>
    </label>`;return b(t,s)}function W(t,o,{id:e,text:n,range:i},s){let l={...s,label:S(e,o),text:n};return i.choice?A(l,E(i.choice)):_(t,l,...i.number??[0,0])}function b({id:t,label:o,text:e,unit:n,problem:i,effect:s},l){return c`
    <div class="setting">
      <label for=${t}>${o}${n&&c`<small class="quiet"> ${n}</small>`}</label>
      ${l}
      <p class="quiet about" id="${t}-about" ?hidden=${!e}>${e}</p>
      <p class="problem" role="alert">${i}</p>
      <p class="effect" role="status">${s}</p>
    </div>`}export{R as a,C as b,q as c,G as d,_ as e,A as f,D as g,Q as h,U as i,W as j};
