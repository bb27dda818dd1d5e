import{a as Se,b as Oe,c as Me,d as X,e as Ee,f as pe,g as te,i as oe,k as We}from"./shared-editor-explore.js";import{b as ve,c as ke}from"./shared-course-editor-explore.js";import"./shared-editor-explore-open-by-kind-share-why.js";import{b as we}from"./shared-compare-course-editor-explore-forms-modules-overlays-panels-share-why.js";import{d as be}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-why.js";import{a,d as q,e as ge,h as j,i as he,k as C,l as W,m as N,n as _,q as B,r as z,t as $e,u as U,v as ye}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import"./main.js";import{H as me,I as fe,M as G,P as L,W as J,ca as V,ga as ee,ja as xe,l as ue,mb as T,t as de,w as ae}from"./shared.js";var Ae=["dead","idle","equal","reordered","budget","depth"];function K(e,{goal:t,goalText:r}){return t==="expect"?r.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?I(e,t.slice(9)):e.t(`explore.goal.${t}`)}function Y(e){let{id:t,timers:r,rules:n,operations:o}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim(),c=we(e.run.recoveryText);return JSON.stringify([t,c,r.map(({name:i})=>i),n.map(i=>i.id),o,s])}function I(e,t){return fe(e.language,`explore.property.${t}`)??e.t("explore.property",{model:T(t,e.run.sheet)})}function Fe(e,{form:t,from:{sheet:r}},{property:n,why:o}){let s=r.invariants.find(({id:i})=>i===n),c=K(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:T(s.id,r)}):e.t("explore.title.reaches",{goal:n?I(e,n):c}),note:n&&o?e.say(o):e.t("explore.reached",{goal:c})}}function Re(e,{searchFor:t,searchWithout:r,clear:n}){let o=L("section",{class:"explore-counterexamples"}),s=[],c="",i="",l=!1,u=()=>s.map(({entry:h})=>h.rule).filter(h=>!P(e,h));function g(h){[i,l]=[h,!0],f()}function f(){let{sheet:h,frame:S}=e.run,x=M=>{let A=S.rules.filter(({on:D})=>D===M).map(({id:D})=>({value:D,words:T(D,h)})),F=e.t(M?"explore.known.areOn":"explore.known.areOff");return A.length>0&&a`<optgroup label=${F}>${z(A,i)}</optgroup>`},{text:y=e.t("explore.known.allOnText"),without:p}=P(e,i)??{},E=u().map(M=>({value:M,words:e.t("explore.known.noRule",{name:Te(e,M)})})),O=a`
      <div>${C(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${U(g)}>${z(E,i)}${x(!1)}${x(!0)}</select>
      </div>
      <div>
        <p>${y}</p>
        ${p&&W(a`<b>${e.t("rules.without")}</b>${p}`)}
        ${q([s,i,e.language],()=>s.filter(M=>M.entry.rule===i).map(M=>Pe(e,M)))}
        ${N(_(e.t("explore.known.go"),b,{look:"strong",name:"search"}))}
      </div>`;j(O,o)}async function b(){let[h,S]=[e.run.isModified,e.run.about.nodes];l=!0;let x=s.find(O=>O.entry.rule===i);if(!x)return r(i);n();try{let O=await de(()=>Be(e,x));if(!await e.run.openText(O,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(O){return e.reportError(O)}h&&e.savedRuns.offerLatest();let y=e.run.frame.rules.filter(({id:O,on:M})=>!M&&O!==i).map(({id:O})=>T(O,e.run.sheet)),{nodes:p}=e.run.about,E=[p!==S&&e.t("explore.known.nodes",{nodes:p}),y.length>0&&e.t("explore.known.alsoOff",{names:y.join(e.t("page.and"))})].filter(Boolean);E.length>0&&e.toast(E.join(" ")),t(x.form)}return{root:o,ofViolation(){let{violated:h}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:x})=>x).find(x=>!P(e,x.rule)&&h.includes(x.property??""))?.rule??""},update(h,S){let x=Y(e)+(e.run.playground.program()??"");if(c!==x&&([c,s,l]=[x,e.run.playground.knownCounterexamples(),!1]),h?[i,l]=[h,!0]:l||(i=e.run.frame.rules.find(({on:y})=>!y)?.id??u()[0]??e.run.sheet.rules[0]?.id??""),o.hidden=i==="",o.hidden||f(),!!h){if(S)return void b();o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}var P=(e,t)=>e.run.sheet.rules.find(r=>r.id===t),Te=(e,t)=>e.say(t.replaceAll("-"," "));function Be(e,{entry:{rule:t,text:r}}){let n=P(e,t)?T(t,e.run.sheet):Te(e,t),o=P(e,t)?"explore.known.title":"explore.known.allOn",s=l=>me(l,o,{rule:n}),c=P(e,t)?.without??"",i=e.language==="zh"?{"title.zh":s("zh"),"about.zh":c}:{about:c};return e.engine.Playground.described(r,{title:s("en"),...i})}function Pe(e,{entry:{property:t,length:r,isLarger:n},form:o,header:s,goals:c,offers:i}){let{sheet:l,playground:u}=e.run,g=u.searchOptions(),{budget:f,silent:b,search:h,asksLeaders:S,isTimely:x,waitMs:y}=o,p=h===g.searches[0],E=l.timers.filter((d,m)=>b.includes(g.timers[m])).map(({name:d})=>d),O=[b.length>0&&e.t("explore.known.silent",{names:E.join(e.t("page.and"))}),x&&e.t("explore.known.timely"),S&&e.t("explore.known.askLeaders"),Number(y)!==g.waitMs&&e.t("explore.known.wait",{ms:y}),!p&&e.t(`explore.search.${h}`)].filter(Boolean),M=d=>$e(d.map(m=>a`<code>${m}</code>`)," · "),A=(d,m)=>a`<div><dt>${e.t(`explore.known.${d}`)}</dt><dd>${m}</dd></div>`,F=l.invariants.some(({id:d})=>d===t),D=e.t(p?"explore.known.shortest":"explore.known.atMost",{count:r});return a`
    <dl class="explore-known">
      ${t&&A("breaks",F?T(t,l):I(e,t))}
      ${!t&&A("reaches",M(c))}
      ${A("from",M(s))}
      ${A("within",X(e,f))}
      ${i.length>0&&A("offers",M(i))}
      ${O.length>0&&A("also",O.join(e.t("explore.known.and")))}
      ${A("length",n?`${D} ${e.t("explore.known.larger")}`:D)}
    </dl>`}var Ge=["violation","leaders","candidates","expect"],ze=99,Xe=36e5,Ke=2**32-1,re=5;function De(e,t){let r=L("form",{class:"explore-form",onsubmit:ye(()=>u(t,!1))}),n,o,s=!1,c="",i="",l=(d=!1)=>e.run.playground.searchPlan(ae(o),d,Se);function u(d,m,$){i="",e.playback.pause(),F();try{d({text:$??e.run.playground.searchText(),form:{...o},plan:l(m),from:{sheet:e.run.sheet,title:e.run.about.title,index:$?0:e.run.frame.cursor.index}})}catch(v){i=J(e,v),F()}}function g(){let{cursor:d,rules:m,checks:$}=e.run.frame,v=$.filter(R=>R.violated).map(({id:R})=>R),w=m.filter(({on:R})=>!R).map(({id:R})=>T(R,e.run.sheet));return[e.t("explore.fromHere",{index:d.index}),w.length>0?e.t("explore.rulesOff",{names:w.join(e.t("page.and"))}):e.t("explore.rulesOn"),...v.length>0&&d.index>0?[e.t("explore.brokenAlready",{names:e.run.named(v)})]:[]].join(" ")}let f=(d,m,$,v,w)=>a`
    <div class="explore-row" ?hidden=${w}>
      <label for="explore-${d}">${m}</label>${$}${v&&W(v)}
    </div>`;function b(d,m){return a`<select id="explore-${d}" @change=${U(v=>{o[d]=v,s=l().isSeeded,F()})}>${z(m,o[d])}</select>`}let h=(d,m,$,v)=>a`
    <textarea id="explore-${d}" rows=${$} spellcheck="false" placeholder=${v} .value=${o[m]}
      @input=${U(w=>o[m]=w)}></textarea>`,S=(d,m,$)=>a`
    <label class="explore-tick">
      <input type="checkbox" .checked=${m} @change=${U((v,{checked:w})=>$(w))}> ${d}
    </label>`,x=(d,m,$)=>S(d,!o[m].includes($),v=>{o[m]=v?o[m].filter(w=>w!==$):[...o[m],$]}),y=(d,m,$,{min:v,max:w,placeholder:R})=>a`
    <input type="number" id="explore-${d}" min=${v} max=${w} step="1" inputmode="numeric"
      placeholder=${R} .value=${m}
      @change=${U((Q,Z)=>Z.value=String($(Q)))}>`,p=(d,m,$,v)=>y(d,m,w=>v(Math.max(0,Math.min($,Math.floor(Number(w))||0))),{min:0,max:$}),E=(d,m)=>String(Math.max(1,Math.floor(Number(d))||Number(m)));function O(){let d=[...Ge.map($=>({value:$,words:e.t(`explore.goal.${$}`)})),...n.properties.slice(1).map($=>({value:`property ${$}`,words:I(e,$)}))],m=h("expect","goalText",2,"n1 committed 1");return[f("goal",e.t("explore.goal"),b("goal",d)),f("expect",e.t("explore.goal.expectText"),m,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function M(){let{budget:d}=o,m=w=>a`
      <div class="explore-kind">
        <label for="explore-${w[0]}">${Ee(e,w[0])}</label>
        ${p(...w,ze,R=>w[1]=R)}
      </div>`,$=d.slice(re),v=()=>[...$,...n.budget.slice(re)].some(([,w])=>w>0);return a`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${d.slice(0,re).map(m)}</div>
        <details ?open=${q([],v)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${$.map(m)}</div>
        </details>
        ${W(e.t("explore.budgetHint"))}
      </fieldset>`}function A(){let d=n.searches.map(k=>({value:k,words:e.t(`explore.search.${k}`)})),m=e.run.sheet.timers.map(({name:k},Ue)=>x(k,"silent",n.timers[Ue])),$=n.reductions.map(k=>x(e.t(`explore.reduction.${k}`),"off",k)),v=p("seed",o.seed,Ke,k=>o.seed=String(k)),w=p("wait",o.waitMs,Xe,k=>o.waitMs=String(k)),R=k=>o.states=E(k,e.run.playground.searchForm(!1).states),Q=k=>o.depth=k&&E(k,"1"),Z=y("depth",o.depth,Q,{min:1,placeholder:e.t("explore.noLimit")});return a`
      <details ?open=${q([],()=>l().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${f("search",e.t("explore.search"),b("search",d),e.t("explore.searchHint"))}
        ${f("seed",e.t("explore.seed"),v,e.t("explore.seedHint"),!s)}
        ${f("offers",e.t("explore.offers"),h("offers","offers",4),e.t("explore.offersHint"))}
        ${m.length>0&&a`<fieldset><legend>${e.t("explore.timersFire")}</legend>${m}</fieldset>`}
        ${S(e.t("explore.askLeaders"),o.asksLeaders,k=>o.asksLeaders=k)}
        ${S(e.t("explore.timely"),o.isTimely,k=>o.isTimely=k)}
        ${S(e.t("explore.only"),o.isOnly,k=>o.isOnly=k)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${$}</fieldset>
        ${f("wait",e.t("explore.wait"),w,e.t("explore.waitHint"))}
        ${f("states",e.t("explore.statesMost"),y("states",o.states,R,{min:1}))}
        ${f("depth",e.t("explore.depthMost"),Z)}
      </details>`}function F(){let d=a`
      ${C(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${O()}${W(g())}${M()}${A()}
      ${N(a`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!i}>${i}</p>`;j(ge(o,d),r)}function D(d){c=Y(e),n=e.run.playground.searchOptions(),o=structuredClone(d),s=l().isSeeded}return{root:r,searchFor(d,m){D(d),u(m,!0)},searchFromStart(d,m){D(e.run.playground.searchForm(!0)),u(d,!1,e.run.playground.searchStart(m))},update(){c!==Y(e)&&D(e.run.playground.searchForm(!1)),F()}}}var Ye=["breadth","deepening"],[Le,Je]=["states reached","depth reached"],_e=4,ne=new WeakMap;function je(e,t,r){if(t.isOpen)return r;if(t.state==="refused")return a`<p class="warn" role="alert">${e.say(t.problem)}</p>`;let n=t.state==="found"?Qe(e,t):[te(e,t),et(e,t)],o=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=We(e,t,c=>o&&e.panels.show("protocol",{line:c,search:t}));return[n,s,r,tt(e,t)]}var se=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,Ce=(e,t)=>se(e,t).invariants.find(({id:r})=>r===t.found?.view?.property);function Ie(e,t){return e.t("explore.searchedFrom",{protocol:se(e,t).title,title:e.words(t.from.title)||e.t("header.untitled"),index:t.from.index,goal:K(e,t.form)})}function le(e,t){let r=t.found?.view?.property;return r?Ce(e,t)?e.t("explore.violated",{property:T(r,se(e,t))}):e.t("explore.foundOne",{property:I(e,r)}):""}function Qe(e,t){let{story:r,found:n}=t;if(!r||!n?.view)return null;let{property:o,why:s}=n.view,c=Ce(e,t),i=Ye.includes(n.view.search)?"explore.within":"explore.withinAny",[l,u,g]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],f=(h,S)=>Me(e,S,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${h}`}),b=`${ue()}#${r.link.replace(/^#/,"")}`;return a`
    <div class="explore-found${o?"":" reached"}">
      <p>
        <b>${le(e,t)||e.t("explore.reached",{goal:K(e,t.form)})}</b>
        ${c&&` ${c.text}`}
      </p>
      ${o&&a`<p class="why">${e.say(s??"")}</p>`}
      ${W(e.t(i,{budget:X(e,n.budget)})+Ne(e,n.seed))}
    </div>
    ${te(e,t)}
    ${N(_(e.t("explore.play"),()=>ie(e,t),{look:"strong",name:"play"}),ne.get(e.run.playground)===r&&_(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${C(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map((h,S)=>a`<li><code>${e.say(h)}</code><small>${ve(e,r,S)}</small></li>`)}
    </ol>
    ${f(l,a`<input type="text" readonly .value=${b} aria-label=${l}>`)}
    ${B(u,f(u,a`<textarea readonly rows="8" aria-label=${u} .value=${r.text}></textarea>`))}
    ${r.transcript&&B(g,f(g,a`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${g} .value=${r.transcript}></textarea>`))}`}async function ie(e,t,r=!0){let{story:n}=t;if(!n)return;let o=e.run.isModified;if(ne.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:r}))return}catch(s){return e.toast(J(e,s),"bad")}ke(e,n),ne.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),o&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:G()?"auto":"smooth"}),G()||e.playback.play()}var Ne=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function Ze(e,{state:t,view:r,why:n}){if(t==="exhausted")return"";let o=r?.progress===Le?"states":r?.progress===Je?"depth":"some",s=e.t(`explore.part.${r?o:"none"}`,{count:r?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function et(e,t){let r=u=>a`
    <li>${X(e,u.budget)}${Ne(e,u.seed)}<span class="quiet">${Ze(e,u)}</span></li>`,n=t.covered(),o=t.levels.filter(({state:u})=>["limited","stopped","died"].includes(u)),s=o.length-_e,c=t.state==="limited"&&t.levels.some(({view:u})=>u?.progress===Le),i=t.isRandomised?"explore.coveredRandomised":"explore.covered",l=t.reported?.conclusion?.verdict==="holds"?i:"explore.searched";return[a`<p>${e.t(n.length>0?l:"explore.coveredNothing")}</p>`,n.length>0&&a`<div class="explore-covered"><ul>${n.map(r)}</ul></div>`,o.length>0&&a`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,_e).map(r)}</ul>
          ${s>0&&W(e.t("explore.andMore",{count:s}))}
          ${c&&W(e.t("explore.toSeeMore"))}
        </div>`]}function tt(e,t){let{pruned:r,collisionsMillionths:n}=t.totals(),{off:o}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),c=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:i,text:l})=>pe.includes(i)&&!["budget","cluster"].includes(i)&&e.say(l)),...Ae.map((i,l)=>r[l]>0&&e.t(`explore.pruned.${i}`,{count:r[l].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return B(e.t("explore.notLookedAt"),a`<ul>${c.map(i=>i&&a`<li>${i}</li>`)}</ul>`)}var H=(e,t)=>Math.round(t).toLocaleString(e.language);function He(e,t){let{distinct:r,depth:n}=t.totals(),o=e.t("explore.said",{states:H(e,r),depth:H(e,n)});return[oe(e,t),le(e,t),o].filter(Boolean).join(" ")}function Ve(e,t){let{isOpen:r,levels:n}=t,o=oe(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:H(e,t.totals().done),all:H(e,n.length)}),c=t.state==="paused",i=N(_(e.t(c?"explore.go":"explore.pause"),()=>c?t.goOn():t.pause(),{name:"pause"}),_(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return a`
    <h2 class="panel-heading" tabindex="-1">${o}${r&&n.length>1&&a`<small>${s}</small>`}</h2>
    ${W(Ie(e,t))}
    ${r&&a`<progress max="1" value=${t.share} aria-label=${o}></progress>${i}`}
    ${je(e,t,ot(e,t))}`}function ot(e,t){let r=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(s,c)=>a`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${c}</dd></div>`;return a`
    <dl class="explore-facts">
      ${o("states",H(e,r.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>o(s,H(e,r[s])))}
      ${o("memory",e.t("explore.megabytes",{count:H(e,r.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&o("workers",H(e,r.workers))}
    </dl>`}var rt=40,nt=4;function qe(e){let t=L("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return j([C(e.t("explore.around")),W(e.t("explore.aroundPlaying"))],t);let r=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];j(q(r,()=>st(e)),t)}}}function st(e){let{cursor:t,last:r}=e.run.frame,n=ct(e).map(l=>({...l,reason:e.run.refusal(l.action)})),o=n.filter(({reason:l})=>l===null).map(l=>({...l,after:it(e,l.action)})),s=n.filter(({reason:l})=>l!==null).map(({label:l,reason:u})=>a`<li>${_(l,()=>{},{disabled:!0})}<span class="quiet">${u}</span></li>`),c=new Set(o.map(({after:l})=>l.state)),i=_(e.t("explore.before",{action:r.text}),()=>e.playback.step(-1));return a`
    ${C(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:c.size}))}
    ${t.index>0&&a`<p class="graph-before">${i}</p>`}
    ${W(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${he(o,({key:l})=>l,({action:l,after:u})=>lt(e,l,u))}
    </ul>
    ${s.length>0&&B(e.t("explore.impossible",{count:s.length}),a`<ul class="graph">${s}</ul>`)}`}function lt(e,t,{text:r,same:n,sent:o,state:s,violated:c}){let i=[n&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return a`
    <li>
      ${_(r,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,nt)}
      </span>
      ${i.length>0&&a`<span class="quiet">${i.join(" · ")}</span>`}
      ${c.length>0&&a`<span class="bad">${e.t("explore.breaks",{what:e.run.named(c)})}</span>`}
    </li>`}function it(e,{type:t,message:r,node:n,client:o,side:s,timer:c,command:i,operation:l}){return e.run.playground.after(t,r??n??o??s?.[0]??0,c??i??0,l)}function ct(e){let{nodes:t,clients:r,messages:n,cuts:o}=e.run.frame,s=[],c=(u,g,...f)=>s.push({action:u,label:e.run.playground.translator?.phrase({template:g,values:f})??g.replace(/\{(\d)\}/g,(b,h)=>f[h]),key:Object.values(u).join("-")}),i=Math.min(n.length,rt*9);for(let u=0;u<i;u+=9){let g=n[u+V.id],[f,b]=[V.from,V.to].map(h=>ee(e.run,n[u+h]));c({type:"deliver",message:g},"deliver {0}->{1}",f,b)}t.forEach(({name:u},g)=>{e.run.sheet.timers.forEach((f,b)=>c({type:"fire",node:g,timer:b},"timeout {0} {1}",u,f.name)),e.run.sheet.commands.forEach((f,b)=>{e.run.frame.figure?.commands[b]==="action"&&c({type:"command",node:g,command:b,argument:g},"{0}: {1}",u,f.name)})});let{offers:l}=e.run.playground.searchOptions();r.forEach(({name:u},g)=>{for(let f of new Set(l))c({type:"invoke",client:g,operation:f},"{0}: {1}",u,f);for(let f of["retry","give-up"])c({type:f,client:g},`${f} {0}`,u)}),t.forEach(({name:u},g)=>{for(let f of["crash","restart"])c({type:f,node:g},`${f} {0}`,u);c({type:"partition",side:[g]},"isolate {0}",u)});for(let u=0;u<i;u+=9){let g=[V.from,V.to].map(f=>ee(e.run,n[u+f]));c({type:"drop",message:n[u+V.id]},"drop {0}->{1}",...g)}return o.some(u=>u.length>0)&&c({type:"heal-all"},"heal"),s}be("features/explore/explore.css");var ut=5e3,dt=200;function yo(e,t){let r=null,n,o={state:"",atMs:0},s=De(t,x=>b(x,s.root)),c=Re(t,{searchFor:x=>s.searchFor(x,y=>b(y,c.root)),searchWithout:x=>s.searchFromStart(y=>b(y,c.root),x),clear:h}),i=qe(t),l=L("div",{class:"explore-progress"}),u=L("p",{class:"unseen",role:"status","aria-live":"polite"}),g=L("p",{class:"warn",hidden:!0});e.append(L("div",{class:"panel explore"},g,c.root,s.root,l,u,i.root));let f=xe(S,()=>r?.isOpen?dt:0);function b(x,y,p=!1){r?.stop();let E=r=new Oe(x,F=>Fe(t,x,F)),{playground:O}=t.run;n=O.program()?.trim();let{branch:M,index:A}=t.run.frame.cursor;E.onChange=()=>{if(f(),E.state!=="found"||!E.story)return;E.onChange=f;let{cursor:F}=t.run.frame;!(t.run.playground===O&&F.branch===M&&F.index===A)||t.playback.playing||r!==E||(p&&t.panels.show(""),ie(t,E,!1))},y.after(l),S(),l.scrollIntoView({block:"nearest",behavior:G()?"auto":"smooth"})}function h(){r?.stop(),r=null,j(null,l),o.state=u.textContent=""}function S(){if(!r)return;let x=l.contains(document.activeElement);if(j(Ve(t,r),l),x&&!l.contains(document.activeElement)){let y=l.querySelector('[data-do="play"]')??l.querySelector("h2");y instanceof HTMLElement&&y.focus({preventScroll:!0})}r.state!==o.state&&!r.isOpen&&l.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(r.state===o.state&&performance.now()-o.atMs<ut)&&(o={state:r.state,atMs:performance.now()},u.textContent=He(t,r))}return t.on("open",({isSame:x})=>x&&t.run.playground.program()?.trim()!==n&&h()),t.on(["language","open"],S),{update({without:x="",start:y=!1}={}){g.hidden=!t.savedRuns.hasDraft,g.textContent=t.t("explore.draft");let p=x||(y?c.ofViolation():"");c.update(p,y),s.update(),i.update(),y&&!p&&s.searchFromStart(E=>b(E,s.root,!0))}}}export{yo as create};
