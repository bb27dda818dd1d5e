import{a as O}from"./7bf62a8d.shared.js";import{a as M,b as N}from"./d3b5bc29.shared.js";import{a,f as k,j as S,n as m,r as g,s as B,u as p,w as h}from"./f3182689.shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import{gb as F,x as v}from"./main.js";var C=(t,o)=>m([S("steps"),t.t("why.ask")],()=>t.emit("why",{property:o}),{look:"primary with-icon",name:"why"});var V=({run:t})=>/^protocol \w+ [\w-]/m.test(t.recoveryText)&&!t.hasSource;function _({run:{descriptor:t,frame:o}}){return t.invariants.map(e=>({...e,violated:o.checks.find(({id:n})=>n===e.id)?.violated??null})).sort((e,n)=>+(n.violated!==null)-+(e.violated!==null))}function L(t){let{frame:o,descriptor:e,playground:n}=t.run,[{id:r,text:i,violated:s}]=_(t).filter(c=>o.last.violated.includes(c.id)),l=v()?n.preventions(r)[0]:void 0,b=O(t.run).map(c=>c.id),u=e.rules.find(c=>l?c.id===l.rule:b.includes(c.id)&&c.protects.includes(r)),f=u||!v()?[]:n.formulas().filter(({holds:c})=>!c);return{id:r,invariant:i,headline:A(t,s),rule:u,prevention:l,formulas:f}}function A(t,o){let e=M(t,o);if(e)return e;let{why:n,state:r}=N(t,o),{note:i,cursor:s}=t.run.frame;return(r||V(t))&&i?.index===s.index&&!t.run.isModified&&t.words(i)||n}var D=64,P=1e4;function R(t,o,e,n){let{id:r,label:i,value:s,commit:l,problem:b}=o,u=d=>d>=e&&d<=(n??1/0),f=(d,T,x)=>{let I=()=>{let y=document.getElementById(r),w=Number(y.value)+d;u(w)&&l(y.value=String(w))},q=!u(Number(s)+d);return m(T,I,{look:"edge step",label:`${i}: ${x}`,title:x,disabled:q})},c=n===null||n-e<=D,E=a`
    <span class=${c&&"stepper"}>
      ${c&&f(-1,"−",t.less)}
      <input type="number" id=${r} min=${e} max=${n} step="1" inputmode="numeric" aria-describedby="${r}-about"
        aria-invalid=${!!b} .value=${h(r,s)} @change=${p(l)}>
      ${c&&f(1,"+",t.more)}
    </span>`;return $(o,E)}function X(t,o){let{id:e,value:n,commit:r,problem:i}=t,s=a`
    <select id=${e} aria-describedby="${e}-about" aria-invalid=${!!i} @change=${p(r)}>
      ${g(o,n)}
    </select>`;return $(t,s)}function j(t,o){let{id:e,value:n,commit:r,problem:i}=t,s=a`
    <span class="stepper">
      ${o}
      <input type="text" id=${e} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${e}-about" aria-invalid=${!!i} .value=${h(e,n)}
        @change=${p(l=>r(l.trim()))}>
    </span>`;return $(t,s)}function Z(t,o){return j(t,m(o,()=>t.commit(String(1+Math.floor(Math.random()*P)))))}function tt(t){let{id:o,value:e,commit:n,problem:r}=t,i=a`
    <label class="tick" for=${o}>
      <input type="checkbox" id=${o} aria-describedby="${o}-about" aria-invalid=${!!r}
        .checked=${k(e!=="")} @change=${p((s,{checked:l})=>n(l?"true":""))}>
    </label>`;return $(t,i)}function et(t,o,{id:e,text:n,range:r},i){let s={...i,label:F(e,o),text:n};return r.choice?X(s,B(r.choice)):R(t,s,...r.number??[0,0])}function $({id:t,label:o,text:e,unit:n,problem:r,effect:i},s){return a`
    <div class="setting">
      <label for=${t}>${o}${n&&a`<small class="quiet"> ${n}</small>`}</label>
      ${s}
      <p class="quiet about" id="${t}-about" ?hidden=${!e}>${e}</p>
      <p class="problem" role="alert">${r}</p>
      <p class="effect" role="status">${i}</p>
    </div>`}export{C as a,V as b,_ as c,L as d,R as e,X as f,j as g,Z as h,tt as i,et as j};
