import{a as O}from"./7bf62a8d.shared.js";import{a as l,f as g,j as S,n as d,r as B,s as F,u as p,w as y}from"./4c2df104.shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import{fb as N,x as h}from"./main.js";var X=(t,e)=>d([S("steps"),t.t("why.ask")],()=>t.emit("why",{property:e}),{look:"primary with-icon",name:"why"});var M=(t,e)=>t.withNames(e?.account.join(t.t("page.colon"))??"");function E(t,e){let[o,n]=e?.state??[e?.why??"",""];return t.withNames({why:o,state:n})}var K=({run:t})=>/^protocol \w+ [\w-]/m.test(t.recoveryText)&&!t.hasSource;function V({run:{descriptor:t,frame:e}}){return t.invariants.map(o=>({...o,violated:e.checks.find(({id:n})=>n===o.id)?.violated??null})).sort((o,n)=>+(n.violated!==null)-+(o.violated!==null))}function L(t){let{frame:e,descriptor:o,playground:n}=t.run,[{id:r,text:s,violated:i}]=V(t).filter(c=>e.last.violated.includes(c.id)),{why:a,state:b}=E(t,i),u=h()?n.preventions(r)[0]:void 0,f=O(t.run).map(c=>c.id),m=o.rules.find(c=>u?c.id===u.rule:f.includes(c.id)&&c.protects.includes(r)),v=m||!h()?[]:n.formulas().filter(({holds:c})=>!c);return{id:r,invariant:s,why:a,state:b,account:M(t,i),rule:m,prevention:u,formulas:v}}var _=64,j=1e4;function A(t,e,o,n){let{id:r,label:s,value:i,commit:a,problem:b}=e,u=c=>c>=o&&c<=(n??1/0),f=(c,T,x)=>{let I=()=>{let w=document.getElementById(r),k=Number(w.value)+c;u(k)&&a(w.value=String(k))},q=!u(Number(i)+c);return d(T,I,{look:"edge step",label:`${s}: ${x}`,title:x,disabled:q})},m=n===null||n-o<=_,v=l`
    <span class=${m&&"stepper"}>
      ${m&&f(-1,"−",t.less)}
      <input type="number" id=${r} min=${o} max=${n} step="1" inputmode="numeric" aria-describedby="${r}-about"
        aria-invalid=${!!b} .value=${y(r,i)} @change=${p(a)}>
      ${m&&f(1,"+",t.more)}
    </span>`;return $(e,v)}function D(t,e){let{id:o,value:n,commit:r,problem:s}=t,i=l`
    <select id=${o} aria-describedby="${o}-about" aria-invalid=${!!s} @change=${p(r)}>
      ${B(e,n)}
    </select>`;return $(t,i)}function P(t,e){let{id:o,value:n,commit:r,problem:s}=t,i=l`
    <span class="stepper">
      ${e}
      <input type="text" id=${o} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${o}-about" aria-invalid=${!!s} .value=${y(o,n)}
        @change=${p(a=>r(a.trim()))}>
    </span>`;return $(t,i)}function Z(t,e){return P(t,d(e,()=>t.commit(String(1+Math.floor(Math.random()*j)))))}function tt(t){let{id:e,value:o,commit:n,problem:r}=t,s=l`
    <label class="tick" for=${e}>
      <input type="checkbox" id=${e} aria-describedby="${e}-about" aria-invalid=${!!r}
        .checked=${g(o!=="")} @change=${p((i,{checked:a})=>n(a?"true":""))}>
    </label>`;return $(t,s)}function et(t,e,{id:o,text:n,range:r},s){let i={...s,label:N(o,e),text:n};return r.choice?D(i,F(r.choice)):A(t,i,...r.number??[0,0])}function $({id:t,label:e,text:o,unit:n,problem:r,effect:s},i){return l`
    <div class="setting">
      <label for=${t}>${e}${n&&l`<small class="quiet"> ${n}</small>`}</label>
      ${i}
      <p class="quiet about" id="${t}-about" ?hidden=${!o}>${o}</p>
      <p class="problem" role="alert">${r}</p>
      <p class="effect" role="status">${s}</p>
    </div>`}export{X as a,E as b,K as c,V as d,L as e,A as f,D as g,P as h,Z as i,tt as j,et as k};
