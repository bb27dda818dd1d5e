import{a as pe,b as Ee,c as Me,d as X,e as We,f as Re,g as oe,i as re,k as Ae}from"./shared-editor-explore.js";import{b as Se,c as Oe}from"./shared-course-editor-explore.js";import"./shared-editor-explore-open-by-kind-share-why.js";import{b as ke}from"./shared-compare-course-editor-explore-forms-modules-overlays-panels-share-why.js";import{a as m,d as U,e as $e,h as N,i as ye,j as be,k as D,l as A,m as j,n as F,q,r as G,t as we,u as P,v as ve}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import{a as he}from"./shared-caption-details-compare-explore-overlays-share-why.js";import{d as ge}from"./shared-caption-details-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-why.js";import"./shared-course-editor-explore-narrator-why-words.js";import"./shared-course-editor-explore-narrator-share-why-words.js";import"./main.js";import{J as fe,K as xe,O as z,P as L,Z as Q,ba as V,lb as R,n as ae,v as de,wb as te,y as me}from"./shared.js";var Fe=["dead","idle","equal","reordered","budget","depth"];function K(e,{goal:t,goalText:r}){return t==="expect"?r.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?I(e,t.slice(9)):e.t(`explore.goal.${t}`)}function Y(e){let{id:t,timers:r,rules:n,operations:o}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim(),u=ke(e.run.recoveryText);return JSON.stringify([t,u,r.map(({name:i})=>i),n.map(i=>i.id),o,s])}function I(e,t){return xe(e.language,`explore.property.${t}`)??e.t("explore.property",{model:R(t,e.run.sheet)})}var J=(e,t)=>e.say(t.replaceAll("-"," "));function Te(e,{form:t,from:{sheet:r}},{property:n,why:o}){let s=r.invariants.find(({id:i})=>i===n),u=K(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:R(s.id,r)}):e.t("explore.title.reaches",{goal:n?I(e,n):u}),note:n&&o?e.say(o):e.t("explore.reached",{goal:u})}}function _e(e,{searchFor:t,searchWithout:r,clear:n}){let o=L("section",{class:"explore-counterexamples"}),s=[],u="",i="",a=!1,l=()=>s.map(({entry:g})=>g.rule).filter(g=>!B(e,g));function x(g){[i,a]=[g,!0],c()}function c(){let{sheet:g,frame:k}=e.run,E=h=>{let W=k.rules.filter(({on:T})=>T===h).map(({id:T})=>({value:T,words:R(T,g)})),C=e.t(h?"explore.known.areOn":"explore.known.areOff");return W.length>0&&m`<optgroup label=${C}>${G(W,i)}</optgroup>`},{text:M=e.t("explore.known.allOnText"),without:b}=B(e,i)??{},w=l().map(h=>({value:h,words:e.t("explore.known.noRule",{name:J(e,h)})})),p=m`
      <div>${D(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${P(x)}>${G(w,i)}${E(!1)}${E(!0)}</select>
      </div>
      <div>
        <p>${M}</p>
        ${b&&A(m`<b>${e.t("rules.without")}</b>${b}`)}
        ${j(F(e.t("explore.known.go"),()=>y(o),{look:"strong",name:"search"}))}
        ${U([s,i,e.language],()=>s.filter(h=>h.entry.rule===i).map(h=>q(e.t("explore.known.setup"),Ge(e,h))))}
      </div>`;N(p,o)}async function y(g){let[k,E]=[e.run.isModified,e.run.about.nodes];a=!0;let M=s.find(h=>h.entry.rule===i);if(!M)return r(i,g);n();try{let h=await de(()=>ze(e,M));if(!await e.run.openText(h,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(h){return e.reportError(h)}k&&e.savedRuns.offerLatest();let b=e.run.frame.rules.filter(({id:h,on:W})=>!W&&h!==i).map(({id:h})=>R(h,e.run.sheet)),{nodes:w}=e.run.about,p=[w!==E&&e.t("explore.known.nodes",{nodes:w}),b.length>0&&e.t("explore.known.alsoOff",{names:b.join(e.t("page.and"))})].filter(Boolean);p.length>0&&e.toast(p.join(" ")),t(M.form,g)}return{root:o,withAllRules:l,find(g,k){x(g),y(k)},ofViolation(){let{violated:g}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:E})=>E).find(E=>!B(e,E.rule)&&g.includes(E.property??""))?.rule??""},update(g,k){let E=Y(e)+(e.run.playground.program()??"");if(u!==E&&([u,s,a]=[E,e.run.playground.knownCounterexamples(),!1]),g?[i,a]=[g,!0]:a||(i=e.run.frame.rules.find(({on:M})=>!M)?.id??l()[0]??e.run.sheet.rules[0]?.id??""),o.hidden=i==="",o.hidden||c(),!!g){if(k)return void y(o);o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}var B=(e,t)=>e.run.sheet.rules.find(r=>r.id===t);function ze(e,{entry:{rule:t,text:r}}){let n=B(e,t)?R(t,e.run.sheet):J(e,t),o=B(e,t)?"explore.known.title":"explore.known.allOn",s=a=>fe(a,o,{rule:n}),u=B(e,t)?.without??"",i=e.language==="zh"?{"title.zh":s("zh"),"about.zh":u}:{about:u};return e.engine.Playground.described(r,{title:s("en"),...i})}function Ge(e,{entry:{property:t,length:r,isLarger:n},form:o,header:s,goals:u,offers:i}){let{sheet:a,playground:l}=e.run,x=l.searchOptions(),{budget:c,silent:y,search:g,asksLeaders:k,isTimely:E,waitMs:M}=o,b=g===x.searches[0],w=a.timers.filter((d,f)=>y.includes(x.timers[f])).map(({name:d})=>d),p=[y.length>0&&e.t("explore.known.silent",{names:w.join(e.t("page.and"))}),E&&e.t("explore.known.timely"),k&&e.t("explore.known.askLeaders"),Number(M)!==x.waitMs&&e.t("explore.known.wait",{ms:M}),!b&&e.t(`explore.search.${g}`)].filter(Boolean),h=d=>we(d.map(f=>m`<code>${f}</code>`)," · "),W=(d,f)=>m`<div><dt>${e.t(`explore.known.${d}`)}</dt><dd>${f}</dd></div>`,C=a.invariants.some(({id:d})=>d===t),T=e.t(b?"explore.known.shortest":"explore.known.atMost",{count:r});return m`
    <dl class="explore-known">
      ${t&&W("breaks",C?R(t,a):I(e,t))}
      ${!t&&W("reaches",h(u))}
      ${W("from",h(s))}
      ${W("within",X(e,c))}
      ${i.length>0&&W("offers",h(i))}
      ${p.length>0&&W("also",p.join(e.t("explore.known.and")))}
      ${W("length",n?`${T} ${e.t("explore.known.larger")}`:T)}
    </dl>`}var Xe=["violation","leaders","candidates","expect"],Ke=99,Ye=36e5,Je=2**32-1,ne=5;function Le(e,t){let r=L("form",{class:"explore-form",onsubmit:ve(()=>l(t,!1))}),n,o,s=!1,u="",i="",a=(d=!1)=>e.run.playground.searchPlan(me(o),d,pe);function l(d,f,$){i="",e.playback.pause(),C();try{d({text:$??e.run.playground.searchText(),form:{...o},plan:a(f),from:{sheet:e.run.sheet,title:e.run.about.title,index:$?0:e.run.frame.cursor.index}})}catch(S){i=Q(e,S),C()}}function x(){let{cursor:d,rules:f,checks:$}=e.run.frame,S=$.filter(_=>_.violated).map(({id:_})=>_),v=f.filter(({on:_})=>!_).map(({id:_})=>R(_,e.run.sheet));return[e.t("explore.fromHere",{index:d.index}),v.length>0?e.t("explore.rulesOff",{names:v.join(e.t("page.and"))}):e.t("explore.rulesOn"),...S.length>0&&d.index>0?[e.t("explore.brokenAlready",{names:e.run.named(S)})]:[]].join(" ")}let c=(d,f,$,S,v)=>m`
    <div class="explore-row" ?hidden=${v}>
      <label for="explore-${d}">${f}</label>${$}${S&&A(S)}
    </div>`;function y(d,f){return m`<select id="explore-${d}" @change=${P(S=>{o[d]=S,s=a().isSeeded,C()})}>${G(f,o[d])}</select>`}let g=(d,f,$,S)=>m`
    <textarea id="explore-${d}" rows=${$} spellcheck="false" placeholder=${S} .value=${o[f]}
      @input=${P(v=>o[f]=v)}></textarea>`,k=(d,f,$)=>m`
    <label class="explore-tick">
      <input type="checkbox" .checked=${f} @change=${P((S,{checked:v})=>$(v))}> ${d}
    </label>`,E=(d,f,$)=>k(d,!o[f].includes($),S=>{o[f]=S?o[f].filter(v=>v!==$):[...o[f],$]}),M=(d,f,$,{min:S,max:v,placeholder:_})=>m`
    <input type="number" id="explore-${d}" min=${S} max=${v} step="1" inputmode="numeric"
      placeholder=${_} .value=${f}
      @change=${P((Z,ee)=>ee.value=String($(Z)))}>`,b=(d,f,$,S)=>M(d,f,v=>S(Math.max(0,Math.min($,Math.floor(Number(v))||0))),{min:0,max:$}),w=(d,f)=>String(Math.max(1,Math.floor(Number(d))||Number(f)));function p(){let d=[...Xe.map($=>({value:$,words:e.t(`explore.goal.${$}`)})),...n.properties.slice(1).map($=>({value:`property ${$}`,words:I(e,$)}))],f=g("expect","goalText",2,"n1 committed 1");return[c("goal",e.t("explore.goal"),y("goal",d)),c("expect",e.t("explore.goal.expectText"),f,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function h(){let{budget:d}=o,f=v=>m`
      <div class="explore-kind">
        <label for="explore-${v[0]}">${We(e,v[0])}</label>
        ${b(...v,Ke,_=>v[1]=_)}
      </div>`,$=d.slice(ne),S=()=>[...$,...n.budget.slice(ne)].some(([,v])=>v>0);return m`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${d.slice(0,ne).map(f)}</div>
        <details ?open=${U([],S)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${$.map(f)}</div>
        </details>
        ${A(e.t("explore.budgetHint"))}
      </fieldset>`}function W(){let d=n.searches.map(O=>({value:O,words:e.t(`explore.search.${O}`)})),f=e.run.sheet.timers.map(({name:O},Be)=>E(O,"silent",n.timers[Be])),$=n.reductions.map(O=>E(e.t(`explore.reduction.${O}`),"off",O)),S=b("seed",o.seed,Je,O=>o.seed=String(O)),v=b("wait",o.waitMs,Ye,O=>o.waitMs=String(O)),_=O=>o.states=w(O,e.run.playground.searchForm(!1).states),Z=O=>o.depth=O&&w(O,"1"),ee=M("depth",o.depth,Z,{min:1,placeholder:e.t("explore.noLimit")});return m`
      <details ?open=${U([],()=>a().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${c("search",e.t("explore.search"),y("search",d),e.t("explore.searchHint"))}
        ${c("seed",e.t("explore.seed"),S,e.t("explore.seedHint"),!s)}
        ${c("offers",e.t("explore.offers"),g("offers","offers",4),e.t("explore.offersHint"))}
        ${f.length>0&&m`<fieldset><legend>${e.t("explore.timersFire")}</legend>${f}</fieldset>`}
        ${k(e.t("explore.askLeaders"),o.asksLeaders,O=>o.asksLeaders=O)}
        ${k(e.t("explore.timely"),o.isTimely,O=>o.isTimely=O)}
        ${k(e.t("explore.only"),o.isOnly,O=>o.isOnly=O)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${$}</fieldset>
        ${c("wait",e.t("explore.wait"),v,e.t("explore.waitHint"))}
        ${c("states",e.t("explore.statesMost"),M("states",o.states,_,{min:1}))}
        ${c("depth",e.t("explore.depthMost"),ee)}
      </details>`}function C(){let d=m`
      ${D(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${p()}${A(x())}${h()}${W()}
      ${j(m`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!i}>${i}</p>`;N($e(o,d),r)}function T(d){u=Y(e),n=e.run.playground.searchOptions(),o=structuredClone(d),s=a().isSeeded}return{root:r,searchFor(d,f){T(d),l(f,!0)},searchFromStart(d,{rule:f,goal:$="violation"}={}){T({...e.run.playground.searchForm(!0),goal:$,isOnly:$!=="violation"}),l(d,!1,e.run.playground.searchStart(f))},update(){u!==Y(e)&&T(e.run.playground.searchForm(!1)),C()}}}var Qe=["breadth","deepening"],[De,Ze]=["states reached","depth reached"],Ne=4,se=new WeakMap;function Ce(e,t,r){if(t.isOpen)return r;if(t.state==="refused")return m`<p class="warn" role="alert">${e.say(t.problem)}</p>`;let n=t.state==="found"?et(e,t):[oe(e,t),ot(e,t)],o=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=Ae(e,t,u=>o&&e.panels.show("protocol",{line:u,search:t}));return[n,s,r,rt(e,t)]}var le=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,Ie=(e,t)=>le(e,t).invariants.find(({id:r})=>r===t.found?.view?.property);function je(e,t){return e.t("explore.searchedFrom",{protocol:le(e,t).title,title:e.words(t.from.title)||e.t("header.untitled"),index:t.from.index,goal:K(e,t.form)})}function ie(e,t){let r=t.found?.view?.property;return r?Ie(e,t)?e.t("explore.violated",{property:R(r,le(e,t))}):e.t("explore.foundOne",{property:I(e,r)}):""}function et(e,t){let{story:r,found:n}=t;if(!r||!n?.view)return null;let{property:o,why:s}=n.view,u=Ie(e,t),i=Qe.includes(n.view.search)?"explore.within":"explore.withinAny",[a,l,x]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],c=(g,k)=>Me(e,k,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${g}`}),y=`${ae()}#${r.link.replace(/^#/,"")}`;return m`
    <div class="explore-found${o?"":" reached"}">
      <p>
        <b>${ie(e,t)||e.t("explore.reached",{goal:K(e,t.form)})}</b>
        ${u&&` ${u.text}`}
      </p>
      ${o&&m`<p class="why">${e.say(s??"")}</p>`}
      ${A(e.t(i,{budget:X(e,n.budget)})+qe(e,n.seed))}
    </div>
    ${oe(e,t)}
    ${j(F(e.t("explore.play"),()=>ce(e,t),{look:"strong",name:"play"}),se.get(e.run.playground)===r&&F(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${D(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map((g,k)=>m`<li><code>${e.say(g)}</code><small>${Se(e,r,k)}</small></li>`)}
    </ol>
    ${c(a,m`<input type="text" readonly .value=${y} aria-label=${a}>`)}
    ${q(l,c(l,m`<textarea readonly rows="8" aria-label=${l} .value=${r.text}></textarea>`))}
    ${r.transcript&&q(x,c(x,m`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${x} .value=${r.transcript}></textarea>`))}`}async function ce(e,t,r=!0){let{story:n}=t;if(!n)return;let o=e.run.isModified;if(se.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:r}))return}catch(s){return e.toast(Q(e,s),"bad")}Oe(e,n),se.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),o&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"}),z()||e.playback.play()}var qe=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function tt(e,{state:t,view:r,why:n}){if(t==="exhausted")return"";let o=r?.progress===De?"states":r?.progress===Ze?"depth":"some",s=e.t(`explore.part.${r?o:"none"}`,{count:r?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function ot(e,t){let r=l=>m`
    <li>${X(e,l.budget)}${qe(e,l.seed)}<span class="quiet">${tt(e,l)}</span></li>`,n=t.covered(),o=t.levels.filter(({state:l})=>["limited","stopped","died"].includes(l)),s=o.length-Ne,u=t.state==="limited"&&t.levels.some(({view:l})=>l?.progress===De),i=t.isRandomised?"explore.coveredRandomised":"explore.covered",a=t.reported?.conclusion?.verdict==="holds"?i:"explore.searched";return[m`<p>${e.t(n.length>0?a:"explore.coveredNothing")}</p>`,n.length>0&&m`<div class="explore-covered"><ul>${n.map(r)}</ul></div>`,o.length>0&&m`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,Ne).map(r)}</ul>
          ${s>0&&A(e.t("explore.andMore",{count:s}))}
          ${u&&A(e.t("explore.toSeeMore"))}
        </div>`]}function rt(e,t){let{pruned:r,collisionsMillionths:n}=t.totals(),{off:o}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),u=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:i,text:a})=>Re.includes(i)&&!["budget","cluster"].includes(i)&&e.say(a)),...Fe.map((i,a)=>r[a]>0&&e.t(`explore.pruned.${i}`,{count:r[a].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return q(e.t("explore.notLookedAt"),m`<ul>${u.map(i=>i&&m`<li>${i}</li>`)}</ul>`)}var H=(e,t)=>Math.round(t).toLocaleString(e.language);function He(e,t){let{distinct:r,depth:n}=t.totals(),o=e.t("explore.said",{states:H(e,r),depth:H(e,n)});return[re(e,t),ie(e,t),o].filter(Boolean).join(" ")}function Ve(e,t){let{isOpen:r,levels:n}=t,o=re(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:H(e,t.totals().done),all:H(e,n.length)}),u=t.state==="paused",i=j(F(e.t(u?"explore.go":"explore.pause"),()=>u?t.goOn():t.pause(),{name:"pause"}),F(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return m`
    <h2 class="panel-heading" tabindex="-1">${o}${r&&n.length>1&&m`<small>${s}</small>`}</h2>
    ${A(je(e,t))}
    ${r&&m`<progress max="1" value=${t.share} aria-label=${o}></progress>${i}`}
    ${Ce(e,t,nt(e,t))}`}function nt(e,t){let r=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(s,u)=>m`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${u}</dd></div>`;return m`
    <dl class="explore-facts">
      ${o("states",H(e,r.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>o(s,H(e,r[s])))}
      ${o("memory",e.t("explore.megabytes",{count:H(e,r.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&o("workers",H(e,r.workers))}
    </dl>`}var st=2,lt=["linearizable","answered-unrepaired"];function Ue(e,{withAllRules:t,searchKnown:r,searchFromStart:n}){let{sheet:o,frame:s,about:u}=e.run,i=o.rules.filter(({id:c})=>s.rules.some(y=>y.id===c&&!y.on)).sort((c,y)=>y.protects.length-c.protects.length),a=s.notableRulesOff?i.slice(0,Math.min(st,s.notableRulesOff)):o.rules.slice(0,1),l=u.clients>0&&o.operations.length>0?lt:[],x=(c,y)=>m`<li>${F([be("search",15),c],y)}</li>`;return m`
    ${D(e.t("explore.ask"),e.t("explore.askHint"))}
    <ul>
      ${a.map(({id:c})=>x(e.t("explore.ask.rule",{rule:R(c,o)}),()=>r(c)))}
      ${t.map(c=>x(e.t("explore.ask.allOn",{name:J(e,c)}),()=>r(c)))}
      ${x(e.t("explore.ask.violation"),()=>n("violation"))}
      ${l.map(c=>x(e.t(`explore.ask.${c}`),()=>n(`property ${c}`)))}
    </ul>`}var it=40,ct=4;function Pe(e){let t=L("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return N([D(e.t("explore.around")),A(e.t("explore.aroundPlaying"))],t);let r=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];N(U(r,()=>ut(e)),t)}}}function ut(e){let{cursor:t,last:r}=e.run.frame,n=mt(e).map(a=>({...a,reason:e.run.refusal(a.action)})),o=n.filter(({reason:a})=>a===null).map(a=>({...a,after:dt(e,a.action)})),s=n.filter(({reason:a})=>a!==null).map(({label:a,reason:l})=>m`<li>${F(a,()=>{},{disabled:!0})}<span class="quiet">${l}</span></li>`),u=new Set(o.map(({after:a})=>a.state)),i=F(e.t("explore.before",{action:r.text}),()=>e.playback.step(-1));return m`
    ${D(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:u.size}))}
    ${t.index>0&&m`<p class="graph-before">${i}</p>`}
    ${A(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${ye(o,({key:a})=>a,({action:a,after:l})=>at(e,a,l))}
    </ul>
    ${s.length>0&&q(e.t("explore.impossible",{count:s.length}),m`<ul class="graph">${s}</ul>`)}`}function at(e,t,{text:r,same:n,sent:o,state:s,violated:u}){let i=[n&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return m`
    <li>
      ${F(r,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,ct)}
      </span>
      ${i.length>0&&m`<span class="quiet">${i.join(" · ")}</span>`}
      ${u.length>0&&m`<span class="bad">${e.t("explore.breaks",{what:e.run.named(u)})}</span>`}
    </li>`}function dt(e,{type:t,message:r,node:n,client:o,side:s,timer:u,command:i,operation:a}){return e.run.playground.after(t,r??n??o??s?.[0]??0,u??i??0,a)}function mt(e){let{nodes:t,clients:r,messages:n,cuts:o}=e.run.frame,s=[],u=(l,x,...c)=>s.push({action:l,label:e.run.playground.translator?.phrase({template:x,values:c})??x.replace(/\{(\d)\}/g,(y,g)=>c[g]),key:Object.values(l).join("-")}),i=Math.min(n.length,it*9);for(let l=0;l<i;l+=9){let x=n[l+V.id],[c,y]=[V.from,V.to].map(g=>te(e.run,n[l+g]));u({type:"deliver",message:x},"deliver {0}->{1}",c,y)}t.forEach(({name:l},x)=>{e.run.sheet.timers.forEach((c,y)=>u({type:"fire",node:x,timer:y},"timeout {0} {1}",l,c.name)),e.run.sheet.commands.forEach((c,y)=>{e.run.frame.figure?.commands[y]==="action"&&u({type:"command",node:x,command:y,argument:x},"{0}: {1}",l,c.name)})});let{offers:a}=e.run.playground.searchOptions();r.forEach(({name:l},x)=>{for(let c of new Set(a))u({type:"invoke",client:x,operation:c},"{0}: {1}",l,c);for(let c of["retry","give-up"])u({type:c,client:x},`${c} {0}`,l)}),t.forEach(({name:l},x)=>{for(let c of["crash","restart"])u({type:c,node:x},`${c} {0}`,l);u({type:"partition",side:[x]},"isolate {0}",l)});for(let l=0;l<i;l+=9){let x=[V.from,V.to].map(c=>te(e.run,n[l+c]));u({type:"drop",message:n[l+V.id]},"drop {0}->{1}",...x)}return o.some(l=>l.length>0)&&u({type:"heal-all"},"heal"),s}ge("features/explore/explore.css");var ft=5e3,xt=200;function Wo(e,t){let r=null,n,o={state:"",atMs:0},s=Le(t,b=>g(b,s.root)),u=_e(t,{searchFor:(b,w)=>s.searchFor(b,p=>g(p,w)),searchWithout:(b,w)=>s.searchFromStart(p=>g(p,w),{rule:b}),clear:k}),i=L("section",{class:"explore-questions"}),a=Pe(t),l=L("div",{class:"explore-progress"}),x=L("p",{class:"unseen",role:"status","aria-live":"polite"}),c=L("p",{class:"warn",hidden:!0});e.append(L("div",{class:"panel explore"},c,i,u.root,s.root,l,x,a.root));let y=he(M,()=>r?.isOpen?xt:0);function g(b,w,p=!1){r?.stop();let h=r=new Ee(b,d=>Te(t,b,d)),{playground:W}=t.run;n=W.program()?.trim();let{branch:C,index:T}=t.run.frame.cursor;h.onChange=()=>{if(y(),h.state!=="found"||!h.story)return;h.onChange=y;let{cursor:d}=t.run.frame;!(t.run.playground===W&&d.branch===C&&d.index===T)||t.playback.playing||r!==h||(p&&t.panels.show(""),ce(t,h,!1))},w.after(l),M(),l.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"})}function k(){r?.stop(),r=null,N(null,l),o.state=x.textContent=""}function E(){let b=Ue(t,{withAllRules:u.withAllRules(),searchKnown:w=>u.find(w,i),searchFromStart:w=>s.searchFromStart(p=>g(p,i),{goal:w})});N(b,i)}function M(){if(!r)return;let b=l.contains(document.activeElement);if(N(Ve(t,r),l),b&&!l.contains(document.activeElement)){let w=l.querySelector('[data-do="play"]')??l.querySelector("h2");w instanceof HTMLElement&&w.focus({preventScroll:!0})}r.state!==o.state&&!r.isOpen&&l.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(r.state===o.state&&performance.now()-o.atMs<ft)&&(o={state:r.state,atMs:performance.now()},x.textContent=He(t,r))}return t.on("open",({isSame:b})=>b&&t.run.playground.program()?.trim()!==n&&k()),t.on(["language","open"],M),{update({without:b="",start:w=!1}={}){c.hidden=!t.savedRuns.hasDraft,c.textContent=t.t("explore.draft");let p=b||(w?u.ofViolation():"");u.update(p,w),E(),s.update(),a.update(),w&&!p&&s.searchFromStart(h=>g(h,s.root,!0))}}}export{Wo as create};
