import{a as O}from"./7bf62a8d.shared.js";import{a as M,b as T}from"./669f9277.shared.js";import{a,f as k,j as g,n as m,r as S,t as B,v as p,x as h}from"./2f6ffacc.shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import{gb as F,x as v}from"./main.js";var z=(e,o)=>m([g("steps"),e.t("why.ask")],()=>e.emit("why",{property:o}),{look:"primary with-icon",name:"why"});var V=({run:e})=>/^protocol \w+ [\w-]/m.test(e.recoveryText)&&!e.hasSource;function _({run:{descriptor:e,frame:o}}){return e.invariants.map(t=>({...t,violated:o.checks.find(({id:n})=>n===t.id)?.violated??null})).sort((t,n)=>+(n.violated!==null)-+(t.violated!==null))}function L(e){let{frame:o,descriptor:t,playground:n}=e.run,[{id:i,text:s,violated:r}]=_(e).filter(l=>o.last.violated.includes(l.id)),c=v()?n.preventions(i)[0]:void 0,b=O(e.run).map(l=>l.id),u=t.rules.find(l=>c?l.id===c.rule:b.includes(l.id)&&l.protects.includes(i)),f=u||!v()?[]:n.formulas().filter(({holds:l})=>!l);return{id:i,invariant:s,headline:T(e,r,A(e,r)),rule:u,prevention:c,formulas:f}}function A(e,o){let{note:t,cursor:n}=e.run.frame;return(M(e,o).state||V(e))&&t?.index===n.index&&!e.run.isModified?e.words(t):""}var C=64,D=1e4;function P(e,o,t,n){let{id:i,label:s,value:r,commit:c,problem:b}=o,u=d=>d>=t&&d<=(n??1/0),f=(d,N,x)=>{let I=()=>{let y=document.getElementById(i),w=Number(y.value)+d;u(w)&&c(y.value=String(w))},q=!u(Number(r)+d);return m(N,I,{look:"edge step",label:`${s}: ${x}`,title:x,disabled:q})},l=n===null||n-t<=C,E=a`
    <span class=${l&&"stepper"}>
      ${l&&f(-1,"−",e.less)}
      <input type="number" id=${i} min=${t} max=${n} step="1" inputmode="numeric" aria-describedby="${i}-about"
        aria-invalid=${!!b} .value=${h(i,r)} @change=${p(c)}>
      ${l&&f(1,"+",e.more)}
    </span>`;return $(o,E)}function R(e,o){let{id:t,value:n,commit:i,problem:s}=e,r=a`
    <select id=${t} aria-describedby="${t}-about" aria-invalid=${!!s} @change=${p(i)}>
      ${S(o,n)}
    </select>`;return $(e,r)}function X(e,o){let{id:t,value:n,commit:i,problem:s}=e,r=a`
    <span class="stepper">
      ${o}
      <input type="text" id=${t} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${t}-about" aria-invalid=${!!s} .value=${h(t,n)}
        @change=${p(c=>i(c.trim()))}>
    </span>`;return $(e,r)}function Z(e,o){return X(e,m(o,()=>e.commit(String(1+Math.floor(Math.random()*D)))))}function ee(e){let{id:o,value:t,commit:n,problem:i}=e,s=a`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!i}
        .checked=${k(t!=="")} @change=${p((r,{checked:c})=>n(c?"true":""))}>
    </label>`;return $(e,s)}function te(e,o,{id:t,text:n,range:i},s){let r={...s,label:F(t,o),text:n};return i.choice?R(r,B(i.choice)):P(e,r,...i.number??[0,0])}function $({id:e,label:o,text:t,unit:n,problem:i,effect:s},r){return a`
    <div class="setting">
      <label for=${e}>${o}${n&&a`<small class="quiet"> ${n}</small>`}</label>
      ${r}
      <p class="quiet about" id="${e}-about" ?hidden=${!t}>${t}</p>
      <p class="problem" role="alert">${i}</p>
      <p class="effect" role="status">${s}</p>
    </div>`}export{z as a,V as b,_ as c,L as d,P as e,R as f,X as g,Z as h,ee as i,te as j};
