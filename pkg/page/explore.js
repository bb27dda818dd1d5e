import{a as ve,b as ke,c as Se,d as G,e as pe,f as Me,g as ee,i as te,k as Ee}from"./shared-editor-explore.js";import{b as be,c as we}from"./shared-course-editor-explore.js";import"./shared-editor-explore-open-share-why.js";import{d as ye}from"./shared-course-editor-explore-forms-open-overlays-panels-why.js";import"./main.js";import{a,d as q,e as xe,h as L,i as ge,k as j,l as O,m as C,n as D,p as B,q as Y,s as he,t as U,u as $e}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share-why.js";import{C as ae,D as me,K as P,N as V,Xa as K,bb as Z,eb as fe,ga as _,h as ce,ib as F,o as ue,r as de}from"./shared.js";var Oe=["dead","idle","equal","reordered","budget","depth"];function z(e,{goal:t,goalText:r}){return t==="expect"?r.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?N(e,t.slice(9)):e.t(`explore.goal.${t}`)}function X(e){let{id:t,timers:r,rules:n,operations:o}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim();return JSON.stringify([t,r.map(({name:c})=>c),n.map(c=>c.id),o,s])}function N(e,t){return me(e.language,`explore.property.${t}`)??e.t("explore.property",{model:F(t,e.run.sheet)})}function We(e,{form:t,from:{sheet:r}},{property:n,why:o}){let s=r.invariants.find(({id:u})=>u===n),c=z(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:F(s.id,r)}):e.t("explore.title.reaches",{goal:n?N(e,n):c}),note:n&&o?e.say(o):e.t("explore.reached",{goal:c})}}function Fe(e,{searchFor:t,searchWithout:r,clear:n}){let o=_("section",{class:"explore-counterexamples"}),s=[],c="",u="",l=!1;function i(g){[u,l]=[g,!0],x()}function x(){let{sheet:g,frame:k}=e.run,b=$=>{let A=k.rules.filter(({on:M})=>M===$).map(({id:M})=>({value:M,words:F(M,g)})),T=e.t($?"explore.known.areOn":"explore.known.areOff");return A.length>0&&a`<optgroup label=${T}>${Y(A,u)}</optgroup>`},{text:y,without:w}=g.rules.find(({id:$})=>$===u)??{},E=a`
      <div>${j(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${U(i)}>${b(!1)}${b(!0)}</select>
      </div>
      <div>
        <p>${y}</p>
        ${O(a`<b>${e.t("rules.without")}</b>${w}`)}
        ${q([s,u,e.language],()=>s.filter($=>$.entry.rule===u).map($=>qe(e,$)))}
        ${C(D(e.t("explore.known.go"),f,{look:"strong",name:"search"}))}
      </div>`;L(E,o)}async function f(){let[g,k]=[e.run.isModified,e.run.about.nodes];l=!0;let b=s.find($=>$.entry.rule===u);if(!b)return r(u);n();try{let $=await ue(()=>Ve(e,b));if(!await e.run.openText($,{isModified:!1}))return;e.playback.pause()}catch($){return e.reportError($)}g&&e.savedRuns.offerLatest();let y=e.run.frame.rules.filter(({id:$,on:A})=>!A&&$!==u).map(({id:$})=>F($,e.run.sheet)),{nodes:w}=e.run.about,E=[w!==k&&e.t("explore.known.nodes",{nodes:w}),y.length>0&&e.t("explore.known.alsoOff",{names:y.join(e.t("page.and"))})].filter(Boolean);E.length>0&&e.toast(E.join(" ")),t(b.form)}return{root:o,update(g,k){let b=X(e)+(e.run.playground.program()??"");if(c!==b&&([c,s,l]=[b,e.run.playground.knownCounterexamples(),!1]),g?[u,l]=[g,!0]:l||(u=(e.run.frame.rules.find(({on:y})=>!y)??e.run.sheet.rules[0])?.id??""),o.hidden=u==="",o.hidden||x(),!!g){if(k)return void f();o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}function Ve(e,{entry:{rule:t,text:r}}){let n=F(t,e.run.sheet),o=u=>ae(u,"explore.known.title",{rule:n}),s=e.run.sheet.rules.find(({id:u})=>u===t)?.without??"",c=e.language==="zh"?{"title.zh":o("zh"),"about.zh":s}:{about:s};return e.engine.Playground.described(r,{title:o("en"),...c})}function qe(e,{entry:{property:t,length:r,isLarger:n},form:o,header:s,goals:c,offers:u}){let{sheet:l,playground:i}=e.run,x=i.searchOptions(),{budget:f,silent:g,search:k,asksLeaders:b,isTimely:y,waitMs:w}=o,E=k===x.searches[0],$=l.timers.filter((d,m)=>g.includes(x.timers[m])).map(({name:d})=>d),A=[g.length>0&&e.t("explore.known.silent",{names:$.join(e.t("page.and"))}),y&&e.t("explore.known.timely"),b&&e.t("explore.known.askLeaders"),Number(w)!==x.waitMs&&e.t("explore.known.wait",{ms:w}),!E&&e.t(`explore.search.${k}`)].filter(Boolean),T=d=>he(d.map(m=>a`<code>${m}</code>`)," · "),M=(d,m)=>a`<div><dt>${e.t(`explore.known.${d}`)}</dt><dd>${m}</dd></div>`,R=l.invariants.some(({id:d})=>d===t),I=e.t(E?"explore.known.shortest":"explore.known.atMost",{count:r});return a`
    <dl class="explore-known">
      ${t&&M("breaks",R?F(t,l):N(e,t))}
      ${!t&&M("reaches",T(c))}
      ${M("from",T(s))}
      ${M("within",G(e,f))}
      ${u.length>0&&M("offers",T(u))}
      ${A.length>0&&M("also",A.join(e.t("explore.known.and")))}
      ${M("length",n?`${I} ${e.t("explore.known.larger")}`:I)}
    </dl>`}var Ue=["violation","leaders","candidates","expect"],Be=99,Pe=36e5,Ge=2**32-1,oe=5;function Ae(e,t){let r=_("form",{class:"explore-form",onsubmit:$e(()=>i(t,!1))}),n,o,s=!1,c="",u="",l=(d=!1)=>e.run.playground.searchPlan(de(o),d,ve);function i(d,m,h){u="",e.playback.pause(),R();try{d({text:h??e.run.playground.searchText(),form:{...o},plan:l(m),from:{sheet:e.run.sheet,title:e.run.about.title,index:h?0:e.run.frame.cursor.index}})}catch(S){u=K(e,S),R()}}function x(){let{cursor:d,rules:m,checks:h}=e.run.frame,S=h.filter(W=>W.violated).map(({id:W})=>W),v=m.filter(({on:W})=>!W).map(({id:W})=>F(W,e.run.sheet));return[e.t("explore.fromHere",{index:d.index}),v.length>0?e.t("explore.rulesOff",{names:v.join(e.t("page.and"))}):e.t("explore.rulesOn"),...S.length>0&&d.index>0?[e.t("explore.brokenAlready",{names:e.run.named(S)})]:[]].join(" ")}let f=(d,m,h,S,v)=>a`
    <div class="explore-row" ?hidden=${v}>
      <label for="explore-${d}">${m}</label>${h}${S&&O(S)}
    </div>`;function g(d,m){return a`<select id="explore-${d}" @change=${U(S=>{o[d]=S,s=l().isSeeded,R()})}>${Y(m,o[d])}</select>`}let k=(d,m,h,S)=>a`
    <textarea id="explore-${d}" rows=${h} spellcheck="false" placeholder=${S} .value=${o[m]}
      @input=${U(v=>o[m]=v)}></textarea>`,b=(d,m,h)=>a`
    <label class="explore-tick">
      <input type="checkbox" .checked=${m} @change=${U((S,{checked:v})=>h(v))}> ${d}
    </label>`,y=(d,m,h)=>b(d,!o[m].includes(h),S=>{o[m]=S?o[m].filter(v=>v!==h):[...o[m],h]}),w=(d,m,h,{min:S,max:v,placeholder:W})=>a`
    <input type="number" id="explore-${d}" min=${S} max=${v} step="1" inputmode="numeric"
      placeholder=${W} .value=${m}
      @change=${U((J,Q)=>Q.value=String(h(J)))}>`,E=(d,m,h,S)=>w(d,m,v=>S(Math.max(0,Math.min(h,Math.floor(Number(v))||0))),{min:0,max:h}),$=(d,m)=>String(Math.max(1,Math.floor(Number(d))||Number(m)));function A(){let d=[...Ue.map(h=>({value:h,words:e.t(`explore.goal.${h}`)})),...n.properties.slice(1).map(h=>({value:`property ${h}`,words:N(e,h)}))],m=k("expect","goalText",2,"n1 committed 1");return[f("goal",e.t("explore.goal"),g("goal",d)),f("expect",e.t("explore.goal.expectText"),m,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function T(){let{budget:d}=o,m=v=>a`
      <div class="explore-kind">
        <label for="explore-${v[0]}">${pe(e,v[0])}</label>
        ${E(...v,Be,W=>v[1]=W)}
      </div>`,h=d.slice(oe),S=()=>[...h,...n.budget.slice(oe)].some(([,v])=>v>0);return a`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${d.slice(0,oe).map(m)}</div>
        <details ?open=${q([],S)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${h.map(m)}</div>
        </details>
        ${O(e.t("explore.budgetHint"))}
      </fieldset>`}function M(){let d=n.searches.map(p=>({value:p,words:e.t(`explore.search.${p}`)})),m=e.run.sheet.timers.map(({name:p},Ie)=>y(p,"silent",n.timers[Ie])),h=n.reductions.map(p=>y(e.t(`explore.reduction.${p}`),"off",p)),S=E("seed",o.seed,Ge,p=>o.seed=String(p)),v=E("wait",o.waitMs,Pe,p=>o.waitMs=String(p)),W=p=>o.states=$(p,e.run.playground.searchForm(!1).states),J=p=>o.depth=p&&$(p,"1"),Q=w("depth",o.depth,J,{min:1,placeholder:e.t("explore.noLimit")});return a`
      <details ?open=${q([],()=>l().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${f("search",e.t("explore.search"),g("search",d),e.t("explore.searchHint"))}
        ${f("seed",e.t("explore.seed"),S,e.t("explore.seedHint"),!s)}
        ${f("offers",e.t("explore.offers"),k("offers","offers",4),e.t("explore.offersHint"))}
        ${m.length>0&&a`<fieldset><legend>${e.t("explore.timersFire")}</legend>${m}</fieldset>`}
        ${b(e.t("explore.askLeaders"),o.asksLeaders,p=>o.asksLeaders=p)}
        ${b(e.t("explore.timely"),o.isTimely,p=>o.isTimely=p)}
        ${b(e.t("explore.only"),o.isOnly,p=>o.isOnly=p)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${h}</fieldset>
        ${f("wait",e.t("explore.wait"),v,e.t("explore.waitHint"))}
        ${f("states",e.t("explore.statesMost"),w("states",o.states,W,{min:1}))}
        ${f("depth",e.t("explore.depthMost"),Q)}
      </details>`}function R(){let d=a`
      ${j(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${A()}${O(x())}${T()}${M()}
      ${C(a`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!u}>${u}</p>`;L(xe(o,d),r)}function I(d){c=X(e),n=e.run.playground.searchOptions(),o=structuredClone(d),s=l().isSeeded}return{root:r,searchFor(d,m){I(d),i(m,!0)},searchFromStart(d,m){I(e.run.playground.searchForm(!0)),i(d,!1,e.run.playground.searchStart(m))},update(){c!==X(e)&&I(e.run.playground.searchForm(!1)),R()}}}var ze=["breadth","deepening"],[Re,Xe]=["states reached","depth reached"],De=4,re=new WeakMap;function _e(e,t,r){if(t.isOpen)return r;if(t.state==="refused")return a`<p class="warn" role="alert">${e.say(t.problem)}</p>`;let n=t.state==="found"?Ke(e,t):[ee(e,t),Je(e,t)],o=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=Ee(e,t,c=>o&&e.panels.show("protocol",{line:c,search:t}));return[n,s,r,Qe(e,t)]}var ne=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,Le=(e,t)=>ne(e,t).invariants.find(({id:r})=>r===t.found?.view?.property);function Te(e,t){return e.t("explore.searchedFrom",{protocol:ne(e,t).title,title:e.words(t.from.title)||e.t("header.untitled"),index:t.from.index,goal:z(e,t.form)})}function se(e,t){let r=t.found?.view?.property;return r?Le(e,t)?e.t("explore.violated",{property:F(r,ne(e,t))}):e.t("explore.foundOne",{property:N(e,r)}):""}function Ke(e,t){let{story:r,found:n}=t;if(!r||!n?.view)return null;let{property:o,why:s}=n.view,c=Le(e,t),u=ze.includes(n.view.search)?"explore.within":"explore.withinAny",[l,i,x]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],f=(k,b)=>Se(e,b,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${k}`}),g=`${ce()}#${r.link.replace(/^#/,"")}`;return a`
    <div class="explore-found${o?"":" reached"}">
      <p>
        <b>${se(e,t)||e.t("explore.reached",{goal:z(e,t.form)})}</b>
        ${c&&` ${c.text}`}
      </p>
      ${o&&a`<p class="why">${e.say(s??"")}</p>`}
      ${O(e.t(u,{budget:G(e,n.budget)})+je(e,n.seed))}
    </div>
    ${ee(e,t)}
    ${C(D(e.t("explore.play"),()=>le(e,t),{look:"strong",name:"play"}),re.get(e.run.playground)===r&&D(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${j(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map((k,b)=>a`<li><code>${e.say(k)}</code><small>${be(e,r,b)}</small></li>`)}
    </ol>
    ${f(l,a`<input type="text" readonly .value=${g} aria-label=${l}>`)}
    ${B(i,f(i,a`<textarea readonly rows="8" aria-label=${i} .value=${r.text}></textarea>`))}
    ${r.transcript&&B(x,f(x,a`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${x} .value=${r.transcript}></textarea>`))}`}async function le(e,t,r=!0){let{story:n}=t;if(!n)return;let o=e.run.isModified;if(re.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:r}))return}catch(s){return e.toast(K(e,s),"bad")}we(e,n),re.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),o&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:P()?"auto":"smooth"}),P()||e.playback.play()}var je=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function Ye(e,{state:t,view:r,why:n}){if(t==="exhausted")return"";let o=r?.progress===Re?"states":r?.progress===Xe?"depth":"some",s=e.t(`explore.part.${r?o:"none"}`,{count:r?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function Je(e,t){let r=i=>a`
    <li>${G(e,i.budget)}${je(e,i.seed)}<span class="quiet">${Ye(e,i)}</span></li>`,n=t.covered(),o=t.levels.filter(({state:i})=>["limited","stopped","died"].includes(i)),s=o.length-De,c=t.state==="limited"&&t.levels.some(({view:i})=>i?.progress===Re),u=t.isRandomised?"explore.coveredRandomised":"explore.covered",l=t.caveats.some(({inconclusive:i})=>i)?"explore.searched":u;return[a`<p>${e.t(n.length>0?l:"explore.coveredNothing")}</p>`,n.length>0&&a`<div class="explore-covered"><ul>${n.map(r)}</ul></div>`,o.length>0&&a`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,De).map(r)}</ul>
          ${s>0&&O(e.t("explore.andMore",{count:s}))}
          ${c&&O(e.t("explore.toSeeMore"))}
        </div>`]}function Qe(e,t){let{pruned:r,collisionsMillionths:n}=t.totals(),{off:o}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),c=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:u,text:l})=>Me.includes(u)&&!["budget","cluster"].includes(u)&&e.say(l)),...Oe.map((u,l)=>r[l]>0&&e.t(`explore.pruned.${u}`,{count:r[l].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return B(e.t("explore.notLookedAt"),a`<ul>${c.map(u=>u&&a`<li>${u}</li>`)}</ul>`)}var H=(e,t)=>Math.round(t).toLocaleString(e.language);function Ne(e,t){let{distinct:r,depth:n}=t.totals(),o=e.t("explore.said",{states:H(e,r),depth:H(e,n)});return[te(e,t),se(e,t),o].filter(Boolean).join(" ")}function Ce(e,t){let{isOpen:r,levels:n}=t,o=te(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:H(e,t.totals().done),all:H(e,n.length)}),c=t.state==="paused",u=C(D(e.t(c?"explore.go":"explore.pause"),()=>c?t.goOn():t.pause(),{name:"pause"}),D(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return a`
    <h2 class="panel-heading" tabindex="-1">${o}${r&&n.length>1&&a`<small>${s}</small>`}</h2>
    ${O(Te(e,t))}
    ${r&&a`<progress max="1" value=${t.share} aria-label=${o}></progress>${u}`}
    ${_e(e,t,Ze(e,t))}`}function Ze(e,t){let r=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(s,c)=>a`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${c}</dd></div>`;return a`
    <dl class="explore-facts">
      ${o("states",H(e,r.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>o(s,H(e,r[s])))}
      ${o("memory",e.t("explore.megabytes",{count:H(e,r.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&o("workers",H(e,r.workers))}
    </dl>`}var et=40,tt=4;function He(e){let t=_("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return L([j(e.t("explore.around")),O(e.t("explore.aroundPlaying"))],t);let r=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];L(q(r,()=>ot(e)),t)}}}function ot(e){let{cursor:t,last:r}=e.run.frame,n=st(e).map(l=>({...l,reason:e.run.refusal(l.action)})),o=n.filter(({reason:l})=>l===null).map(l=>({...l,after:nt(e,l.action)})),s=n.filter(({reason:l})=>l!==null).map(({label:l,reason:i})=>a`<li>${D(l,()=>{},{disabled:!0})}<span class="quiet">${i}</span></li>`),c=new Set(o.map(({after:l})=>l.state)),u=D(e.t("explore.before",{action:r.text}),()=>e.playback.step(-1));return a`
    ${j(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:c.size}))}
    ${t.index>0&&a`<p class="graph-before">${u}</p>`}
    ${O(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${ge(o,({key:l})=>l,({action:l,after:i})=>rt(e,l,i))}
    </ul>
    ${s.length>0&&B(e.t("explore.impossible",{count:s.length}),a`<ul class="graph">${s}</ul>`)}`}function rt(e,t,{text:r,same:n,sent:o,state:s,violated:c}){let u=[n&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return a`
    <li>
      ${D(r,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,tt)}
      </span>
      ${u.length>0&&a`<span class="quiet">${u.join(" · ")}</span>`}
      ${c.length>0&&a`<span class="bad">${e.t("explore.breaks",{what:e.run.named(c)})}</span>`}
    </li>`}function nt(e,{type:t,message:r,node:n,client:o,side:s,timer:c,command:u,operation:l}){return e.run.playground.after(t,r??n??o??s?.[0]??0,c??u??0,l)}function st(e){let{nodes:t,clients:r,messages:n,cuts:o}=e.run.frame,s=[],c=(i,x,...f)=>s.push({action:i,label:e.run.playground.translator?.phrase({template:x,values:f})??x.replace(/\{(\d)\}/g,(g,k)=>f[k]),key:Object.values(i).join("-")}),u=Math.min(n.length,et*9);for(let i=0;i<u;i+=9){let x=n[i+V.id],[f,g]=[V.from,V.to].map(k=>Z(e.run,n[i+k]));c({type:"deliver",message:x},"deliver {0}->{1}",f,g)}t.forEach(({name:i},x)=>{e.run.sheet.timers.forEach((f,g)=>c({type:"fire",node:x,timer:g},"timeout {0} {1}",i,f.name)),e.run.sheet.commands.forEach((f,g)=>{e.run.frame.figure?.commands[g]==="action"&&c({type:"command",node:x,command:g,argument:x},"{0}: {1}",i,f.name)})});let{offers:l}=e.run.playground.searchOptions();r.forEach(({name:i},x)=>{for(let f of new Set(l))c({type:"invoke",client:x,operation:f},"{0}: {1}",i,f);for(let f of["retry","give-up"])c({type:f,client:x},`${f} {0}`,i)}),t.forEach(({name:i},x)=>{for(let f of["crash","restart"])c({type:f,node:x},`${f} {0}`,i);c({type:"partition",side:[x]},"isolate {0}",i)});for(let i=0;i<u;i+=9){let x=[V.from,V.to].map(f=>Z(e.run,n[i+f]));c({type:"drop",message:n[i+V.id]},"drop {0}->{1}",...x)}return o.some(i=>i.length>0)&&c({type:"heal-all"},"heal"),s}ye("features/explore/explore.css");var lt=5e3,it=200;function xo(e,t){let r=null,n,o={state:"",atMs:0},s=Ae(t,y=>g(y,s.root)),c=Fe(t,{searchFor:y=>s.searchFor(y,w=>g(w,c.root)),searchWithout:y=>s.searchFromStart(w=>g(w,c.root),y),clear:k}),u=He(t),l=_("div",{class:"explore-progress"}),i=_("p",{class:"unseen",role:"status","aria-live":"polite"}),x=_("p",{class:"warn",hidden:!0});e.append(_("div",{class:"panel explore"},x,c.root,s.root,l,i,u.root));let f=fe(b,()=>r?.isOpen?it:0);function g(y,w,E=!1){r?.stop();let $=r=new ke(y,R=>We(t,y,R)),{playground:A}=t.run;n=A.program()?.trim();let{branch:T,index:M}=t.run.frame.cursor;$.onChange=()=>{if(f(),$.state!=="found"||!$.story)return;$.onChange=f;let{cursor:R}=t.run.frame;!(t.run.playground===A&&R.branch===T&&R.index===M)||t.playback.playing||r!==$||(E&&t.panels.show(""),le(t,$,!1))},w.after(l),b(),l.scrollIntoView({block:"nearest",behavior:P()?"auto":"smooth"})}function k(){r?.stop(),r=null,L(null,l),o.state=i.textContent=""}function b(){if(!r)return;let y=l.contains(document.activeElement);if(L(Ce(t,r),l),y&&!l.contains(document.activeElement)){let w=l.querySelector('[data-do="play"]')??l.querySelector("h2");w instanceof HTMLElement&&w.focus({preventScroll:!0})}r.state!==o.state&&!r.isOpen&&l.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(r.state===o.state&&performance.now()-o.atMs<lt)&&(o={state:r.state,atMs:performance.now()},i.textContent=Ne(t,r))}return t.on("open",({isSame:y})=>y&&t.run.playground.program()?.trim()!==n&&k()),t.on(["language","open"],b),{update({without:y="",start:w=!1}={}){x.hidden=!t.savedRuns.hasDraft,x.textContent=t.t("explore.draft"),c.update(y,w),s.update(),u.update(),w&&!y&&s.searchFromStart(E=>g(E,s.root,!0))}}}export{xo as create};
