import{a as N}from"./shared-explore-forms-panels.js";import{a as E}from"./shared-compare-forms-panels.js";import{a as c,f as g,j as B,n as d,r as F,s as M,u as p,x as y}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import{mb as S,u as h}from"./shared.js";var X=(t,o)=>d([B("steps"),t.t("why.ask")],()=>t.emit("why",{property:o}),{look:"primary with-icon",name:"why"});var H=({run:t})=>/^protocol \w+ [\w-]/m.test(t.recoveryText)&&!t.hasSource;function q({run:{sheet:t,frame:o}}){return t.invariants.map(e=>({...e,violated:o.checks.find(({id:n})=>n===e.id)?.violated??null})).sort((e,n)=>+(n.violated!==null)-+(e.violated!==null))}function J(t){let{frame:o,sheet:e,playground:n}=t.run,[{id:r,text:s,violated:l}]=q(t).filter(i=>o.last.violated.includes(i.id)),{why:a,state:f}=E(t,l),u=h()?n.preventions(r)[0]:void 0,$=N(t.run).map(i=>i.id),m=e.rules.find(i=>u?i.id===u.rule:$.includes(i.id)&&i.protects.includes(r)),v=m||!h()?[]:n.formulas().filter(({holds:i})=>!i);return{id:r,invariant:s,why:a,state:f,rule:m,prevention:u,formulas:v}}var V=64,_=1e4;function A(t,o,e,n){let{id:r,label:s,value:l,commit:a,problem:f}=o,u=i=>i>=e&&i<=(n??1/0),$=(i,T,x)=>{let I=()=>{let w=document.getElementById(r),k=Number(w.value)+i;u(k)&&a(w.value=String(k))},O=!u(Number(l)+i);return d(T,I,{look:"edge step",label:`${s}: ${x}`,title:x,disabled:O})},m=n===null||n-e<=V,v=c`
    <span class=${m&&"stepper"}>
      ${m&&$(-1,"−",t.less)}
      <input type="number" id=${r} min=${e} max=${n} step="1" inputmode="numeric" aria-describedby="${r}-about"
        aria-invalid=${!!f} .value=${y(r,l)} @change=${p(a)}>
      ${m&&$(1,"+",t.more)}
    </span>`;return b(o,v)}function D(t,o){let{id:e,value:n,commit:r,problem:s}=t,l=c`
    <select id=${e} aria-describedby="${e}-about" aria-invalid=${!!s} @change=${p(r)}>
      ${F(o,n)}
    </select>`;return b(t,l)}function P(t,o){let{id:e,value:n,commit:r,problem:s}=t,l=c`
    <span class="stepper">
      ${o}
      <input type="text" id=${e} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${e}-about" aria-invalid=${!!s} .value=${y(e,n)}
        @change=${p(a=>r(a.trim()))}>
    </span>`;return b(t,l)}function W(t,o){return P(t,d(o,()=>t.commit(String(1+Math.floor(Math.random()*_)))))}function Y(t){let{id:o,value:e,commit:n,problem:r}=t,s=c`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!r}
        .checked=${g(e!=="")} @change=${p((l,{checked:a})=>n(a?"true":""))}>
    </label>`;return b(t,s)}function Z(t,o,{id:e,text:n,range:r},s){let l={...s,label:S(e,o),text:n};return r.choice?D(l,M(r.choice)):A(t,l,...r.number??[0,0])}function b({id:t,label:o,text:e,unit:n,problem:r,effect:s},l){return c`
    <div class="setting">
      <label for=${t}>${o}${n&&c`<small class="quiet"> ${n}</small>`}</label>
      ${l}
      <p class="quiet about" id="${t}-about" ?hidden=${!e}>${e}</p>
      <p class="problem" role="alert">${r}</p>
      <p class="effect" role="status">${s}</p>
    </div>`}export{X as a,H as b,q as c,J as d,A as e,D as f,P as g,W as h,Y as i,Z as j};
