import{a as l,f as k,j as w,n as u,r as S,s as g,u as p,x as d}from"./shared-compare-course-editor-explore-forms-modules-open-overlays-panels-scenario-share-why.js";import{lb as x}from"./shared.js";var P=(e,t)=>u([w("steps"),e.t("why.ask")],()=>e.emit("why",{property:t}),{look:"primary with-icon",name:"why"});var q=64,N=1e4;function T(e,t,o,i){let{id:n,label:c,value:a,commit:r,problem:B}=t,b=s=>s>=o&&s<=(i??1/0),f=(s,E,h)=>{let I=()=>{let v=document.getElementById(n),y=Number(v.value)+s;b(y)&&r(v.value=String(y))},M=!b(Number(a)+s);return u(E,I,{look:"edge step",label:`${c}: ${h}`,title:h,disabled:M})},$=i===null||i-o<=q,F=l`
    <span class=${$&&"stepper"}>
      ${$&&f(-1,"−",e.less)}
      <input type="number" id=${n} min=${o} max=${i} step="1" inputmode="numeric" aria-describedby="${n}-about"
        aria-invalid=${!!B} .value=${d(n,a)} @change=${p(r)}>
      ${$&&f(1,"+",e.more)}
    </span>`;return m(t,F)}function _(e,t){let{id:o,value:i,commit:n,problem:c}=e,a=l`
    <select id=${o} aria-describedby="${o}-about" aria-invalid=${!!c} @change=${p(n)}>
      ${S(t,i)}
    </select>`;return m(e,a)}function A(e,t){let{id:o,value:i,commit:n,problem:c}=e,a=l`
    <span class="stepper">
      ${t}
      <input type="text" id=${o} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${o}-about" aria-invalid=${!!c} .value=${d(o,i)}
        @change=${p(r=>n(r.trim()))}>
    </span>`;return m(e,a)}function z(e,t){return A(e,u(t,()=>e.commit(String(1+Math.floor(Math.random()*N)))))}function C(e){let{id:t,value:o,commit:i,problem:n}=e,c=l`
    <label class="tick" for=${t}>
      <input type="checkbox" id=${t} aria-describedby="${t}-about" aria-invalid=${!!n}
        .checked=${k(o!=="")} @change=${p((a,{checked:r})=>i(r?"true":""))}>
    </label>`;return m(e,c)}function G(e,t,{id:o,text:i,range:n},c){let a={...c,label:x(o,t),text:i};return n.choice?_(a,g(n.choice)):T(e,a,...n.number??[0,0])}function m({id:e,label:t,text:o,unit:i,problem:n,effect:c},a){return l`
    <div class="setting">
      <label for=${e}>${t}${i&&l`<small class="quiet"> ${i}</small>`}</label>
      ${a}
      <p class="quiet about" id="${e}-about" ?hidden=${!o}>${o}</p>
      <p class="problem" role="alert">${n}</p>
      <p class="effect" role="status">${c}</p>
    </div>`}export{P as a,T as b,_ as c,A as d,z as e,C as f,G as g};
