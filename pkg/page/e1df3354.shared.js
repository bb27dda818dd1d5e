import{a as B}from"./7bf62a8d.shared.js";import{a as l,f as k,j as g,n as m,r as N,s as S,u as p,w as v}from"./f3182689.shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import{hb as O,x as h}from"./main.js";var C=(t,e)=>m([g("steps"),t.t("why.ask")],()=>t.emit("why",{property:e}),{look:"primary with-icon",name:"why"});var F=(t,e)=>t.withNames(e?.account.join(t.t("page.colon"))??"");function M(t,e){let[o,n]=e?.state??[e?.why??"",""];return t.withNames({why:o,state:n})}var V=({run:t})=>/^protocol \w+ [\w-]/m.test(t.recoveryText)&&!t.hasSource;function _({run:{descriptor:t,frame:e}}){return t.invariants.map(o=>({...o,violated:e.checks.find(({id:n})=>n===o.id)?.violated??null})).sort((o,n)=>+(n.violated!==null)-+(o.violated!==null))}function Q(t){let{frame:e,descriptor:o,playground:n}=t.run,[{id:r,text:i,violated:c}]=_(t).filter(s=>e.last.violated.includes(s.id)),a=h()?n.preventions(r)[0]:void 0,b=B(t.run).map(s=>s.id),u=o.rules.find(s=>a?s.id===a.rule:b.includes(s.id)&&s.protects.includes(r)),f=u||!h()?[]:n.formulas().filter(({holds:s})=>!s);return{id:r,invariant:i,headline:j(t,c),rule:u,prevention:a,formulas:f}}function j(t,e){let o=F(t,e);if(o)return t.t("card.account",{account:o});let{why:n,state:r}=M(t,e),{note:i,cursor:c}=t.run.frame;return(r||V(t))&&i?.index===c.index&&!t.run.isModified&&t.words(i)||n}var A=64,D=1e4;function P(t,e,o,n){let{id:r,label:i,value:c,commit:a,problem:b}=e,u=d=>d>=o&&d<=(n??1/0),f=(d,T,x)=>{let I=()=>{let y=document.getElementById(r),w=Number(y.value)+d;u(w)&&a(y.value=String(w))},q=!u(Number(c)+d);return m(T,I,{look:"edge step",label:`${i}: ${x}`,title:x,disabled:q})},s=n===null||n-o<=A,E=l`
    <span class=${s&&"stepper"}>
      ${s&&f(-1,"−",t.less)}
      <input type="number" id=${r} min=${o} max=${n} step="1" inputmode="numeric" aria-describedby="${r}-about"
        aria-invalid=${!!b} .value=${v(r,c)} @change=${p(a)}>
      ${s&&f(1,"+",t.more)}
    </span>`;return $(e,E)}function R(t,e){let{id:o,value:n,commit:r,problem:i}=t,c=l`
    <select id=${o} aria-describedby="${o}-about" aria-invalid=${!!i} @change=${p(r)}>
      ${N(e,n)}
    </select>`;return $(t,c)}function X(t,e){let{id:o,value:n,commit:r,problem:i}=t,c=l`
    <span class="stepper">
      ${e}
      <input type="text" id=${o} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${o}-about" aria-invalid=${!!i} .value=${v(o,n)}
        @change=${p(a=>r(a.trim()))}>
    </span>`;return $(t,c)}function tt(t,e){return X(t,m(e,()=>t.commit(String(1+Math.floor(Math.random()*D)))))}function et(t){let{id:e,value:o,commit:n,problem:r}=t,i=l`
    <label class="tick" for=${e}>
      <input type="checkbox" id=${e} aria-describedby="${e}-about" aria-invalid=${!!r}
        .checked=${k(o!=="")} @change=${p((c,{checked:a})=>n(a?"true":""))}>
    </label>`;return $(t,i)}function ot(t,e,{id:o,text:n,range:r},i){let c={...i,label:O(o,e),text:n};return r.choice?R(c,S(r.choice)):P(t,c,...r.number??[0,0])}function $({id:t,label:e,text:o,unit:n,problem:r,effect:i},c){return l`
    <div class="setting">
      <label for=${t}>${e}${n&&l`<small class="quiet"> ${n}</small>`}</label>
      ${c}
      <p class="quiet about" id="${t}-about" ?hidden=${!o}>${o}</p>
      <p class="problem" role="alert">${r}</p>
      <p class="effect" role="status">${i}</p>
    </div>`}export{C as a,M as b,V as c,_ as d,Q as e,P as f,R as g,X as h,tt as i,et as j,ot as k};
