import{a as Me,b as We,c as Re,d as X,e as Ae,f as je,g as re,i as ne,k as Fe}from"./shared.1bd30db6.js";import{a as Ee}from"./shared.2487b4fb.js";import{a as Oe}from"./shared.7337485e.js";import"./shared.6731b339.js";import{b as ke,c as Se}from"./shared.a5ba4851.js";import{b as ye}from"./shared.7955ea3b.js";import{a as d,d as q,e as xe,h as L,i as ge,j as he,k as C,l as R,m as I,n as j,q as H,r as G,t as $e,u as U,v as pe}from"./shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.d6833b72.js";import"./shared-course-designs-panel-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.15da9b81.js";import"./shared.26dc8805.js";import{D as de,Fb as oe,M as z,N as T,Vc as be,W as fe,Wc as we,Xc as ve,aa as Z,db as A,p as ae,qb as P,w as Q}from"./main.js";var Ne=["dead","idle","equal","reordered","budget","depth"];function K(e,{goal:t,goalText:o}){return t==="expect"?o.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?D(e,t.slice(9)):e.t(`explore.goal.${t}`)}function Y(e){let{id:t,timers:o,rules:n,operations:r}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim(),l=ye(e.run.recoveryText);return JSON.stringify([t,l,o.map(({name:i})=>i),n.map(i=>i.id),r,s])}function D(e,t){return we(e.language,`explore.property.${t}`)??e.t("explore.property",{model:A(t,e.run.sheet)})}var J=(e,t)=>e.translated(t.replaceAll("-"," "));function Te(e,{form:t,from:{sheet:o}},{property:n,why:r}){let s=o.invariants.find(({id:i})=>i===n),l=K(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:A(s.id,o)}):e.t("explore.title.reaches",{goal:n?D(e,n):l}),note:n&&r?e.translated(r):e.t("explore.reached",{goal:l})}}function _e(e,{searchFor:t,searchWithout:o,clear:n}){let r=T("section",{class:"explore-counterexamples"}),s=[],l="",i="",u=!1,c=()=>s.map(({entry:$})=>$.rule).filter($=>!B(e,$));function m($){[i,u]=[$,!0],x()}function x(){let{sheet:$,frame:y}=e.run,k=f=>{let p=y.rules.filter(({on:S})=>S===f).map(({id:S})=>({value:S,words:A(S,$)})),E=e.t(f?"explore.known.areOn":"explore.known.areOff");return p.length>0&&d`<optgroup label=${E}>${G(p,i)}</optgroup>`},{text:M=e.t("explore.known.allOnText"),without:W}=B(e,i)??{},_=c().map(f=>({value:f,words:e.t("explore.known.noRule",{name:J(e,f)})})),N=d`
      <div>${C(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${U(m)}>${G(_,i)}${k(!1)}${k(!0)}</select>
      </div>
      <div>
        <p>${M}</p>
        ${W&&R(d`<b>${e.t("rules.without")}</b>${W}`)}
        ${I(j(e.t("explore.known.go"),()=>w(r),{look:"strong",name:"search"}))}
        ${q([s,i,e.language],()=>s.filter(f=>f.entry.rule===i).map(f=>H(e.t("explore.known.setup"),Ye(e,f))))}
      </div>`;L(N,r)}async function w($){let[y,k]=[e.run.isModified,e.run.about.nodes];u=!0;let M=s.find(f=>f.entry.rule===i);if(!M)return o(i,$);n();try{let f=await Q(()=>Ke(e,M));if(!await e.run.openText(f,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(f){return e.reportError(f)}y&&e.savedRuns.offerLatest();let W=e.run.frame.rules.filter(({id:f,on:p})=>!p&&f!==i).map(({id:f})=>A(f,e.run.sheet)),{nodes:_}=e.run.about,N=[_!==k&&e.t("explore.known.nodes",{nodes:_}),W.length>0&&e.t("explore.known.alsoOff",{names:W.join(e.t("page.and"))})].filter(Boolean);N.length>0&&e.toast(N.join(" ")),t(M.form,$)}return{root:r,withAllRules:c,find($,y){m($),w(y)},ofViolation(){let{violated:$}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:k})=>k).find(k=>!B(e,k.rule)&&$.includes(k.property??""))?.rule??""},update($,y){let k=Y(e)+(e.run.playground.program()??"");if(l!==k&&([l,s,u]=[k,e.run.playground.knownCounterexamples(),!1]),$?[i,u]=[$,!0]:u||(i=e.run.frame.rules.find(({on:M})=>!M)?.id??c()[0]??e.run.sheet.rules[0]?.id??""),r.hidden=i==="",r.hidden||x(),!!$){if(y)return void w(r);r.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),r.scrollIntoView({block:"nearest"})}}}}var B=(e,t)=>e.run.sheet.rules.find(o=>o.id===t);function Ke(e,{entry:{rule:t,text:o}}){let n=B(e,t)?A(t,e.run.sheet):J(e,t),r=B(e,t)?"explore.known.title":"explore.known.allOn",s=u=>be(u,r,{rule:n}),l=B(e,t)?.without??"",i=e.language==="zh"?{"title.zh":s("zh"),"about.zh":l}:{about:l};return e.engine.Playground.described(o,{title:s("en"),...i})}function Ye(e,{entry:{property:t,length:o,isLarger:n},form:r,header:s,goals:l,offers:i}){let{sheet:u,playground:c}=e.run,m=c.searchOptions(),{budget:x,silent:w,search:$,asksLeaders:y,isTimely:k,waitMs:M}=r,W=$===m.searches[0],_=u.timers.filter((a,g)=>w.includes(m.timers[g])).map(({name:a})=>a),N=[w.length>0&&e.t("explore.known.silent",{names:_.join(e.t("page.and"))}),k&&e.t("explore.known.timely"),y&&e.t("explore.known.askLeaders"),Number(M)!==m.waitMs&&e.t("explore.known.wait",{ms:M}),!W&&e.t(`explore.search.${$}`)].filter(Boolean),f=a=>$e(a.map(g=>d`<code>${g}</code>`)," · "),p=(a,g)=>d`<div><dt>${e.t(`explore.known.${a}`)}</dt><dd>${g}</dd></div>`,E=u.invariants.some(({id:a})=>a===t),S=e.t(W?"explore.known.shortest":"explore.known.atMost",{count:o});return d`
    <dl class="explore-known">
      ${t&&p("breaks",E?A(t,u):D(e,t))}
      ${!t&&p("reaches",f(l))}
      ${p("from",f(s))}
      ${p("within",X(e,x))}
      ${i.length>0&&p("offers",f(i))}
      ${N.length>0&&p("also",N.join(e.t("explore.known.and")))}
      ${p("length",n?`${S} ${e.t("explore.known.larger")}`:S)}
    </dl>`}var Je=["violation","leaders","candidates","expect"],Qe=99,Ze=36e5,et=2**32-1,se=5;function Le(e,t){let o=T("form",{class:"explore-form",onsubmit:pe(()=>c(t,!1))}),n,r,s=!1,l="",i="",u=(a=!1)=>e.run.playground.searchPlan(de(r),a,Me);function c(a,g,h){i="",e.playback.pause(),E();try{a({text:h??e.run.playground.searchText(),form:{...r},plan:u(g),from:{sheet:e.run.sheet,title:e.run.about.title,index:h?0:e.run.frame.cursor.index,names:e.run.frame.figure.names.join()}})}catch(b){i=Z(e,b),E()}}function m(){let{cursor:a,rules:g,checks:h}=e.run.frame,b=h.filter(F=>F.violated).map(({id:F})=>F),v=g.filter(({on:F})=>!F).map(({id:F})=>A(F,e.run.sheet));return[e.t("explore.fromHere",{index:a.index}),v.length>0?e.t("explore.rulesOff",{names:v.join(e.t("page.and"))}):e.t("explore.rulesOn"),...b.length>0&&a.index>0?[e.t("explore.brokenAlready",{names:e.run.named(b)})]:[]].join(" ")}let x=(a,g,h,b,v)=>d`
    <div class="explore-row" ?hidden=${v}>
      <label for="explore-${a}">${g}</label>${h}${b&&R(b)}
    </div>`;function w(a,g){return d`<select id="explore-${a}" @change=${U(b=>{r[a]=b,s=u().isSeeded,E()})}>${G(g,r[a])}</select>`}let $=(a,g,h,b)=>d`
    <textarea id="explore-${a}" rows=${h} spellcheck="false" placeholder=${b} .value=${r[g]}
      @input=${U(v=>r[g]=v)}></textarea>`,y=(a,g,h)=>d`
    <label class="explore-tick">
      <input type="checkbox" .checked=${g} @change=${U((b,{checked:v})=>h(v))}> ${a}
    </label>`,k=(a,g,h)=>y(a,!r[g].includes(h),b=>{r[g]=b?r[g].filter(v=>v!==h):[...r[g],h]}),M=(a,g,h,{min:b,max:v,placeholder:F})=>d`
    <input type="number" id="explore-${a}" min=${b} max=${v} step="1" inputmode="numeric"
      placeholder=${F} .value=${g}
      @change=${U((ee,te)=>te.value=String(h(ee)))}>`,W=(a,g,h,b)=>M(a,g,v=>b(Math.max(0,Math.min(h,Math.floor(Number(v))||0))),{min:0,max:h}),_=(a,g)=>String(Math.max(1,Math.floor(Number(a))||Number(g)));function N(){let a=[...Je.map(h=>({value:h,words:e.t(`explore.goal.${h}`)})),...n.properties.slice(1).map(h=>({value:`property ${h}`,words:D(e,h)}))],g=$("expect","goalText",2,"n1 committed 1");return[x("goal",e.t("explore.goal"),w("goal",a)),x("expect",e.t("explore.goal.expectText"),g,e.t("explore.goal.expectHint"),r.goal!=="expect")]}function f(){let{budget:a}=r,g=v=>d`
      <div class="explore-kind">
        <label for="explore-${v[0]}">${Ae(e,v[0])}</label>
        ${W(...v,Qe,F=>v[1]=F)}
      </div>`,h=a.slice(se),b=()=>[...h,...n.budget.slice(se)].some(([,v])=>v>0);return d`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${a.slice(0,se).map(g)}</div>
        <details ?open=${q([],b)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${h.map(g)}</div>
        </details>
        ${R(e.t("explore.budgetHint"))}
      </fieldset>`}function p(){let a=n.searches.map(O=>({value:O,words:e.t(`explore.search.${O}`)})),g=e.run.sheet.timers.map(({name:O},Xe)=>k(O,"silent",n.timers[Xe])),h=n.reductions.map(O=>k(e.t(`explore.reduction.${O}`),"off",O)),b=W("seed",r.seed,et,O=>r.seed=String(O)),v=W("wait",r.waitMs,Ze,O=>r.waitMs=String(O)),F=O=>r.states=_(O,e.run.playground.searchForm(!1).states),ee=O=>r.depth=O&&_(O,"1"),te=M("depth",r.depth,ee,{min:1,placeholder:e.t("explore.noLimit")});return d`
      <details ?open=${q([],()=>u().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${x("search",e.t("explore.search"),w("search",a),e.t("explore.searchHint"))}
        ${x("seed",e.t("explore.seed"),b,e.t("explore.seedHint"),!s)}
        ${x("offers",e.t("explore.offers"),$("offers","offers",4),e.t("explore.offersHint"))}
        ${g.length>0&&d`<fieldset><legend>${e.t("explore.timersFire")}</legend>${g}</fieldset>`}
        ${y(e.t("explore.askLeaders"),r.asksLeaders,O=>r.asksLeaders=O)}
        ${y(e.t("explore.timely"),r.isTimely,O=>r.isTimely=O)}
        ${y(e.t("explore.only"),r.isOnly,O=>r.isOnly=O)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${h}</fieldset>
        ${x("wait",e.t("explore.wait"),v,e.t("explore.waitHint"))}
        ${x("states",e.t("explore.statesMost"),M("states",r.states,F,{min:1}))}
        ${x("depth",e.t("explore.depthMost"),te)}
      </details>`}function E(){let a=d`
      ${C(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${N()}${R(m())}${f()}${p()}
      ${I(d`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!i}>${i}</p>`;L(xe(r,a),o)}function S(a){l=Y(e),n=e.run.playground.searchOptions(),r=structuredClone(a),s=u().isSeeded}return{root:o,searchFor(a,g){S(a),c(g,!0)},searchFromStart(a,{rule:g,goal:h="violation"}={}){S({...e.run.playground.searchForm(!0),goal:h,isOnly:h!=="violation"}),c(a,!1,e.run.playground.searchStart(g))},update(){l!==Y(e)&&S(e.run.playground.searchForm(!1)),E()}}}var tt=["breadth","deepening"],[Ie,ot]=["states reached","depth reached"],Ce=4,ie=new WeakMap;function He(e,t,o){if(t.isOpen)return o;if(t.state==="refused")return d`<p class="warn" role="alert">${e.translated(t.problem)}</p>`;let n=t.state==="found"?rt(e,t):[re(e,t),st(e,t)],r=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=Fe(e,t,l=>r&&e.panels.show("protocol",{line:l,search:t}));return[n,s,o,it(e,t)]}var le=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,De=(e,{from:t},o)=>t.names===e.run.frame.figure.names.join()?e.withNames(o):o,Ve=(e,t)=>le(e,t).invariants.find(({id:o})=>o===t.found?.view?.property);function qe(e,t){return e.t("explore.searchedFrom",{protocol:le(e,t).title,title:ve(e.language,t.from.title)||e.t("header.untitled"),index:t.from.index,goal:K(e,t.form)})}function ce(e,t){let o=t.found?.view?.property;return o?Ve(e,t)?e.t("explore.violated",{property:A(o,le(e,t))}):e.t("explore.foundOne",{property:D(e,o)}):""}function rt(e,t){let{story:o,found:n}=t;if(!o||!n?.view)return null;let{property:r,why:s}=n.view,l=Ve(e,t),i=tt.includes(n.view.search)?"explore.within":"explore.withinAny",[u,c,m]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],x=($,y)=>Re(e,y,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${$}`}),w=`${ae()}#${o.link.replace(/^#/,"")}`;return d`
    <div class="explore-found${r?"":" reached"}">
      <p>
        <b>${ce(e,t)||e.t("explore.reached",{goal:K(e,t.form)})}</b>
        ${l&&` ${l.text}`}
      </p>
      ${r&&d`<p class="why">${De(e,t,e.translated(s??""))}</p>`}
      ${R(e.t(i,{budget:X(e,n.budget)})+Ue(e,n.seed))}
    </div>
    ${re(e,t)}
    ${I(j(e.t("explore.play"),()=>ue(e,t),{look:"strong",name:"play"}),ie.get(e.run.playground)===o&&j(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${C(e.t("explore.run"),e.t("explore.actions",{count:o.lines.length}))}
    <ol class="explore-run">
      ${o.lines.map(($,y)=>d`<li><code>${e.translated($)}</code><small>${De(e,t,ke(e,o,y))}</small></li>`)}
    </ol>
    ${x(u,d`<input type="text" readonly .value=${w} aria-label=${u}>`)}
    ${H(c,x(c,d`<textarea readonly rows="8" aria-label=${c} .value=${o.text}></textarea>`))}
    ${o.transcript&&H(m,x(m,d`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${m} .value=${o.transcript}></textarea>`))}`}async function ue(e,t,o=!0){let{story:n}=t;if(!n)return;let r=e.run.isModified;if(ie.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:o}))return}catch(s){return e.toast(Z(e,s),"bad")}Se(e,n),ie.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),r&&!o&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"}),z()||e.playback.play()}var Ue=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function nt(e,{state:t,view:o,why:n}){if(t==="exhausted")return"";let r=o?.progress===Ie?"states":o?.progress===ot?"depth":"some",s=e.t(`explore.part.${o?r:"none"}`,{count:o?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function st(e,t){let o=c=>d`
    <li>${X(e,c.budget)}${Ue(e,c.seed)}<span class="quiet">${nt(e,c)}</span></li>`,n=t.covered(),r=t.levels.filter(({state:c})=>["limited","stopped","died"].includes(c)),s=r.length-Ce,l=t.state==="limited"&&t.levels.some(({view:c})=>c?.progress===Ie),i=t.isRandomised?"explore.coveredRandomised":"explore.covered",u=t.reported?.conclusion?.verdict==="holds"?i:"explore.searched";return[d`<p>${e.t(n.length>0?u:"explore.coveredNothing")}</p>`,n.length>0&&d`<div class="explore-covered"><ul>${n.map(o)}</ul></div>`,r.length>0&&d`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${r.slice(0,Ce).map(o)}</ul>
          ${s>0&&R(e.t("explore.andMore",{count:s}))}
          ${l&&R(e.t("explore.toSeeMore"))}
        </div>`]}function it(e,t){let{pruned:o,collisionsMillionths:n}=t.totals(),{off:r}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),l=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:i,text:u})=>je.includes(i)&&!["budget","cluster"].includes(i)&&e.translated(u)),...Ne.map((i,u)=>o[u]>0&&e.t(`explore.pruned.${i}`,{count:o[u].toLocaleString(e.language)})),r.length>0&&e.t("explore.assumes.off",{names:r.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return H(e.t("explore.notLookedAt"),d`<ul>${l.map(i=>i&&d`<li>${i}</li>`)}</ul>`)}var V=(e,t)=>Math.round(t).toLocaleString(e.language);function Pe(e,t){let{distinct:o,depth:n}=t.totals(),r=e.t("explore.said",{states:V(e,o),depth:V(e,n)});return[ne(e,t),ce(e,t),r].filter(Boolean).join(" ")}function Be(e,t){let{isOpen:o,levels:n}=t,r=ne(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:V(e,t.totals().done),all:V(e,n.length)}),l=t.state==="paused",i=I(j(e.t(l?"explore.go":"explore.pause"),()=>l?t.goOn():t.pause(),{name:"pause"}),j(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return d`
    <h2 class="panel-heading" tabindex="-1">${r}${o&&n.length>1&&d`<small>${s}</small>`}</h2>
    ${R(qe(e,t))}
    ${o&&d`<progress max="1" value=${t.share} aria-label=${r}></progress>${i}`}
    ${He(e,t,lt(e,t))}`}function lt(e,t){let o=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),r=(s,l)=>d`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${l}</dd></div>`;return d`
    <dl class="explore-facts">
      ${r("states",V(e,o.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>r(s,V(e,o[s])))}
      ${r("memory",e.t("explore.megabytes",{count:V(e,o.memoryBytes/1e6)}))}
      ${r("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&r("workers",V(e,o.workers))}
    </dl>`}var ct=2,ut=["linearizable","answered-unrepaired"];function ze(e,{withAllRules:t,searchKnown:o,searchFromStart:n}){let{sheet:r,frame:s,about:l}=e.run,i=s.notableRulesOff?Ee(e.run).slice(0,Math.min(ct,s.notableRulesOff)):r.rules.slice(0,1),u=l.clients>0&&r.operations.length>0?ut:[],c=(m,x)=>d`<li>${j([he("search",15),m],x)}</li>`;return d`
    ${C(e.t("explore.ask"),e.t("explore.askHint"))}
    <ul>
      ${i.map(({id:m})=>c(e.t("explore.ask.rule",{rule:A(m,r)}),()=>o(m)))}
      ${t.map(m=>c(e.t("explore.ask.allOn",{name:J(e,m)}),()=>o(m)))}
      ${c(e.t("explore.ask.violation"),()=>n("violation"))}
      ${u.map(m=>c(e.t(`explore.ask.${m}`),()=>n(`property ${m}`)))}
    </ul>`}var mt=40,at=4;function Ge(e){let t=T("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return L([C(e.t("explore.around")),R(e.t("explore.aroundPlaying"))],t);let o=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];L(q(o,()=>dt(e)),t)}}}function dt(e){let{cursor:t,last:o}=e.run.frame,n=gt(e).map(u=>({...u,reason:e.run.refusal(u.action)})),r=n.filter(({reason:u})=>u===null).map(u=>({...u,after:xt(e,u.action)})),s=n.filter(({reason:u})=>u!==null).map(({label:u,reason:c})=>d`<li>${j(u,()=>{},{disabled:!0})}<span class="quiet">${c}</span></li>`),l=new Set(r.map(({after:u})=>u.state)),i=j(e.t("explore.before",{action:e.withNames(o.text)}),()=>e.playback.step(-1));return d`
    ${C(e.t("explore.around"),e.t("explore.aroundHint",{actions:r.length,states:l.size}))}
    ${t.index>0&&d`<p class="graph-before">${i}</p>`}
    ${R(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${ge(r,({key:u})=>u,({action:u,after:c})=>ft(e,u,c))}
    </ul>
    ${s.length>0&&H(e.t("explore.impossible",{count:s.length}),d`<ul class="graph">${s}</ul>`)}`}function ft(e,t,{text:o,same:n,sent:r,state:s,violated:l}){let i=[n&&e.t("explore.sameState"),r>0&&e.t("explore.sends",{count:r})].filter(Boolean);return d`
    <li>
      ${j(o,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,at)}
      </span>
      ${i.length>0&&d`<span class="quiet">${i.join(" · ")}</span>`}
      ${l.length>0&&d`<span class="bad">${e.t("explore.breaks",{what:e.run.named(l)})}</span>`}
    </li>`}function xt(e,{type:t,message:o,node:n,client:r,side:s,timer:l,command:i,operation:u}){return e.run.playground.after(t,o??n??r??s?.[0]??0,l??i??0,u)}function gt(e){let{nodes:t,clients:o,messages:n,cuts:r}=e.run.frame,s=[],l=(c,m,...x)=>{let w=m.replace(/\{(\d)\}/g,(y,k)=>x[k]),$=e.translated({english:w,template:m,values:x.map(y=>({english:y}))});s.push({action:c,label:$,key:Object.values(c).join("-")})},i=Math.min(n.length,mt*9);for(let c=0;c<i;c+=9){let m=n[c+P.id],[x,w]=[P.from,P.to].map($=>oe(e.run,n[c+$]));l({type:"deliver",message:m},"deliver {0}->{1}",x,w)}t.forEach(({name:c},m)=>{e.run.sheet.timers.forEach((x,w)=>l({type:"fire",node:m,timer:w},"timeout {0} {1}",c,x.name)),e.run.sheet.commands.forEach((x,w)=>{e.run.frame.figure?.commands[w]==="action"&&l({type:"command",node:m,command:w,argument:m},"{0}: {1}",c,x.name)})});let{offers:u}=e.run.playground.searchOptions();o.forEach(({name:c},m)=>{for(let x of new Set(u))l({type:"invoke",client:m,operation:x},"{0}: {1}",c,x);for(let x of["retry","give-up"])l({type:x,client:m},`${x} {0}`,c)}),t.forEach(({name:c},m)=>{for(let x of["crash","restart"])l({type:x,node:m},`${x} {0}`,c);l({type:"partition",side:[m]},"isolate {0}",c)});for(let c=0;c<i;c+=9){let m=[P.from,P.to].map(x=>oe(e.run,n[c+x]));l({type:"drop",message:n[c+P.id]},"drop {0}->{1}",...m)}return r.some(c=>c.length>0)&&l({type:"heal-all"},"heal"),s}fe("features/explore/explore.css");var ht=5e3,$t=200;function To(e,t){let o=null,n=()=>[t.run.about.protocol,t.run.playground.program()?.trim()].join(),r="",s={state:"",atMs:0},l=Le(t,f=>y(f,l.root)),i=_e(t,{searchFor:(f,p)=>l.searchFor(f,E=>y(E,p)),searchWithout:(f,p)=>l.searchFromStart(E=>y(E,p),{rule:f}),clear:k}),u=T("section",{class:"explore-questions"}),c=Ge(t),m=T("div",{class:"explore-progress"}),x=T("p",{class:"unseen",role:"status","aria-live":"polite"}),w=T("p",{class:"warn",hidden:!0});e.append(T("div",{class:"panel explore"},w,u,i.root,l.root,m,x,c.root));let $=Oe(W,()=>o?.isOpen?$t:0);function y(f,p,E=!1){o?.stop();let S=o=new We(f,b=>Te(t,f,b)),{playground:a}=t.run;r=n();let{branch:g,index:h}=t.run.frame.cursor;S.onChange=()=>{if($(),S.state!=="found"||!S.story)return;S.onChange=$;let{cursor:b}=t.run.frame;!(t.run.playground===a&&b.branch===g&&b.index===h)||t.playback.playing||o!==S||(E&&t.panels.show(""),ue(t,S,!1))},p.after(m),W(),m.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"})}function k(){o?.stop(),o=null,L(null,m),s.state=x.textContent=""}function M(){let f=ze(t,{withAllRules:i.withAllRules(),searchKnown:p=>i.find(p,u),searchFromStart:p=>l.searchFromStart(E=>y(E,u),{goal:p})});L(f,u)}function W(){if(!o)return;let f=m.contains(document.activeElement);if(L(Be(t,o),m),f&&!m.contains(document.activeElement)){let p=m.querySelector('[data-do="play"]')??m.querySelector("h2");p instanceof HTMLElement&&p.focus({preventScroll:!0})}o.state!==s.state&&!o.isOpen&&m.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(o.state===s.state&&performance.now()-s.atMs<ht)&&(s={state:o.state,atMs:performance.now()},x.textContent=Pe(t,o))}function _(f){try{N(f)}catch(p){if(Object(p).kind!=="subject")throw p;let{playground:E}=t.run;Q(()=>t.run.playground===E&&N(f)).catch(S=>t.reportNotFetched(S))}}function N({without:f="",start:p=!1}={}){w.hidden=!t.savedRuns.hasDraft,w.textContent=t.t("explore.draft");let E=f||(p?i.ofViolation():"");i.update(E,p),M(),l.update(),c.update(),p&&!E&&l.searchFromStart(S=>y(S,l.root,!0))}return t.on("open",({isSame:f})=>o&&(f||!o.isOpen)&&n()!==r&&k()),t.on(["language","open"],W),{update:_}}export{To as create};
