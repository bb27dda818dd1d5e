import{a as u,f as w,n as h,q as F,r as T,t as $,w as y}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share.js";import{_a as k,m as v}from"./shared.js";var N="{0} State: {1}.",B=e=>typeof e=="string"?e:e.template.replace(/\{(\d)\}/g,(n,t)=>B(e.values[t]));function _(e,n){let t=n?.said;if(typeof t!="object"||t.template!==N)return{why:n?.why??"",state:""};let[o,i]=t.values.map(a=>e.say(B(a)));return{why:o,state:i}}function H({run:{sheet:e,frame:n}}){return e.invariants.map(t=>({...t,violated:n.checks.find(({id:o})=>o===t.id)?.violated??null})).sort((t,o)=>+(o.violated!==null)-+(t.violated!==null))}function P(e){let{frame:n,sheet:t,playground:o}=e.run,[i]=n.last.violated,{why:a,state:r}=_(e,n.checks.find(l=>l.id===i)?.violated),s=t.invariants.find(l=>l.id===i)?.text??"",d=v()?o.preventions(i)[0]:void 0,f=n.rules.filter(({on:l,offAt:c})=>!l||c.length>0).map(l=>l.id),p=t.rules.find(l=>d?l.id===d.rule:f.includes(l.id)&&l.protects.includes(i)),m=p||!v()?[]:o.formulas().filter(({holds:l})=>!l);return{invariant:s,why:a,state:r,rule:p,prevention:d,formulas:m}}var q=64,A=1e4;function O(e,n,t,o){let{id:i,label:a,value:r,commit:s,problem:d}=n,f=c=>c>=t&&c<=(o??1/0),p=(c,E,x)=>{let I=()=>{let g=document.getElementById(i),S=Number(g.value)+c;f(S)&&s(g.value=String(S))},M=!f(Number(r)+c);return h(E,I,{look:"edge step",label:`${a}: ${x}`,title:x,disabled:M})},m=o===null||o-t<=q,l=u`
    <span class=${m&&"stepper"}>
      ${m&&p(-1,"−",e.less)}
      <input type="number" id=${i} min=${t} max=${o} step="1" inputmode="numeric" aria-describedby="${i}-about"
        aria-invalid=${!!d} .value=${y(i,r)} @change=${$(s)}>
      ${m&&p(1,"+",e.more)}
    </span>`;return b(n,l)}function V(e,n){let{id:t,value:o,commit:i,problem:a}=e,r=u`
    <select id=${t} aria-describedby="${t}-about" aria-invalid=${!!a} @change=${$(i)}>
      ${F(n,o)}
    </select>`;return b(e,r)}function j(e,n){let{id:t,value:o,commit:i,problem:a}=e,r=u`
    <span class="stepper">
      ${n}
      <input type="text" id=${t} inputmode="decimal" autocomplete="off" spellcheck="false"
        aria-describedby="${t}-about" aria-invalid=${!!a} .value=${y(t,o)}
        @change=${$(s=>i(s.trim()))}>
    </span>`;return b(e,r)}function C(e,n){return j(e,h(n,()=>e.commit(String(1+Math.floor(Math.random()*A)))))}function G(e){let{id:n,value:t,commit:o,problem:i}=e,a=u`
    <label class="tick" for=${n}>
      <input type="checkbox" id=${n} aria-describedby="${n}-about" aria-invalid=${!!i}
        .checked=${w(t!=="")} @change=${$((r,{checked:s})=>o(s?"true":""))}>
    </label>`;return b(e,a)}function J(e,n,{id:t,text:o,range:i},a){let r={...a,label:k(t,n),text:o};return i.choice?V(r,T(i.choice)):O(e,r,...i.number??[0,0])}function b({id:e,label:n,text:t,unit:o,problem:i,effect:a},r){return u`
    <div class="setting">
      <label for=${e}>${n}${o&&u`<small class="quiet"> ${o}</small>`}</label>
      ${r}
      <p class="quiet about" id="${e}-about" ?hidden=${!t}>${t}</p>
      <p class="problem" role="alert">${i}</p>
      <p class="effect" role="status">${a}</p>
    </div>`}export{_ as a,H as b,P as c,O as d,V as e,j as f,C as g,G as h,J as i};
