import{a as Ee,b as Me,c as We,d as X,e as Re,f as Ae,g as re,i as ne,k as Fe}from"./shared.17b7a54f.js";import{a as Oe}from"./shared.2487b4fb.js";import{b as ke,c as Se}from"./shared.c0297593.js";import"./shared.73681451.js";import{a as he}from"./shared.7337485e.js";import"./shared.e0575aa2.js";import{b as ve}from"./shared.2158df60.js";import{a as d,d as U,e as $e,h as L,i as pe,j as ye,k as C,l as R,m as I,n as F,q as H,r as G,t as be,u as P,v as we}from"./shared-course-editor-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-steps-why.af8399b2.js";import"./shared.02ab2027.js";import{A as de,Fb as oe,K as fe,L as xe,O as z,P as N,Y as ge,ba as Z,ga as q,n as ae,sb as A,u as Q}from"./main.js";var je=["dead","idle","equal","reordered","budget","depth"];function K(e,{goal:t,goalText:r}){return t==="expect"?r.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?D(e,t.slice(9)):e.t(`explore.goal.${t}`)}function Y(e){let{id:t,timers:r,rules:n,operations:o}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim(),l=ve(e.run.recoveryText);return JSON.stringify([t,l,r.map(({name:i})=>i),n.map(i=>i.id),o,s])}function D(e,t){return xe(e.language,`explore.property.${t}`)??e.t("explore.property",{model:A(t,e.run.sheet)})}var J=(e,t)=>e.say(t.replaceAll("-"," "));function Te(e,{form:t,from:{sheet:r}},{property:n,why:o}){let s=r.invariants.find(({id:i})=>i===n),l=K(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:A(s.id,r)}):e.t("explore.title.reaches",{goal:n?D(e,n):l}),note:n&&o?e.say(o):e.t("explore.reached",{goal:l})}}function Ne(e,{searchFor:t,searchWithout:r,clear:n}){let o=N("section",{class:"explore-counterexamples"}),s=[],l="",i="",u=!1,c=()=>s.map(({entry:$})=>$.rule).filter($=>!B(e,$));function m($){[i,u]=[$,!0],x()}function x(){let{sheet:$,frame:b}=e.run,E=f=>{let p=b.rules.filter(({on:k})=>k===f).map(({id:k})=>({value:k,words:A(k,$)})),O=e.t(f?"explore.known.areOn":"explore.known.areOff");return p.length>0&&d`<optgroup label=${O}>${G(p,i)}</optgroup>`},{text:M=e.t("explore.known.allOnText"),without:W}=B(e,i)??{},_=c().map(f=>({value:f,words:e.t("explore.known.noRule",{name:J(e,f)})})),T=d`
      <div>${C(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${P(m)}>${G(_,i)}${E(!1)}${E(!0)}</select>
      </div>
      <div>
        <p>${M}</p>
        ${W&&R(d`<b>${e.t("rules.without")}</b>${W}`)}
        ${I(F(e.t("explore.known.go"),()=>v(o),{look:"strong",name:"search"}))}
        ${U([s,i,e.language],()=>s.filter(f=>f.entry.rule===i).map(f=>H(e.t("explore.known.setup"),Xe(e,f))))}
      </div>`;L(T,o)}async function v($){let[b,E]=[e.run.isModified,e.run.about.nodes];u=!0;let M=s.find(f=>f.entry.rule===i);if(!M)return r(i,$);n();try{let f=await Q(()=>Ge(e,M));if(!await e.run.openText(f,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(f){return e.reportError(f)}b&&e.savedRuns.offerLatest();let W=e.run.frame.rules.filter(({id:f,on:p})=>!p&&f!==i).map(({id:f})=>A(f,e.run.sheet)),{nodes:_}=e.run.about,T=[_!==E&&e.t("explore.known.nodes",{nodes:_}),W.length>0&&e.t("explore.known.alsoOff",{names:W.join(e.t("page.and"))})].filter(Boolean);T.length>0&&e.toast(T.join(" ")),t(M.form,$)}return{root:o,withAllRules:c,find($,b){m($),v(b)},ofViolation(){let{violated:$}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:E})=>E).find(E=>!B(e,E.rule)&&$.includes(E.property??""))?.rule??""},update($,b){let E=Y(e)+(e.run.playground.program()??"");if(l!==E&&([l,s,u]=[E,e.run.playground.knownCounterexamples(),!1]),$?[i,u]=[$,!0]:u||(i=e.run.frame.rules.find(({on:M})=>!M)?.id??c()[0]??e.run.sheet.rules[0]?.id??""),o.hidden=i==="",o.hidden||x(),!!$){if(b)return void v(o);o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}var B=(e,t)=>e.run.sheet.rules.find(r=>r.id===t);function Ge(e,{entry:{rule:t,text:r}}){let n=B(e,t)?A(t,e.run.sheet):J(e,t),o=B(e,t)?"explore.known.title":"explore.known.allOn",s=u=>fe(u,o,{rule:n}),l=B(e,t)?.without??"",i=e.language==="zh"?{"title.zh":s("zh"),"about.zh":l}:{about:l};return e.engine.Playground.described(r,{title:s("en"),...i})}function Xe(e,{entry:{property:t,length:r,isLarger:n},form:o,header:s,goals:l,offers:i}){let{sheet:u,playground:c}=e.run,m=c.searchOptions(),{budget:x,silent:v,search:$,asksLeaders:b,isTimely:E,waitMs:M}=o,W=$===m.searches[0],_=u.timers.filter((a,g)=>v.includes(m.timers[g])).map(({name:a})=>a),T=[v.length>0&&e.t("explore.known.silent",{names:_.join(e.t("page.and"))}),E&&e.t("explore.known.timely"),b&&e.t("explore.known.askLeaders"),Number(M)!==m.waitMs&&e.t("explore.known.wait",{ms:M}),!W&&e.t(`explore.search.${$}`)].filter(Boolean),f=a=>be(a.map(g=>d`<code>${g}</code>`)," · "),p=(a,g)=>d`<div><dt>${e.t(`explore.known.${a}`)}</dt><dd>${g}</dd></div>`,O=u.invariants.some(({id:a})=>a===t),k=e.t(W?"explore.known.shortest":"explore.known.atMost",{count:r});return d`
    <dl class="explore-known">
      ${t&&p("breaks",O?A(t,u):D(e,t))}
      ${!t&&p("reaches",f(l))}
      ${p("from",f(s))}
      ${p("within",X(e,x))}
      ${i.length>0&&p("offers",f(i))}
      ${T.length>0&&p("also",T.join(e.t("explore.known.and")))}
      ${p("length",n?`${k} ${e.t("explore.known.larger")}`:k)}
    </dl>`}var Ke=["violation","leaders","candidates","expect"],Ye=99,Je=36e5,Qe=2**32-1,se=5;function _e(e,t){let r=N("form",{class:"explore-form",onsubmit:we(()=>c(t,!1))}),n,o,s=!1,l="",i="",u=(a=!1)=>e.run.playground.searchPlan(de(o),a,Ee);function c(a,g,h){i="",e.playback.pause(),O();try{a({text:h??e.run.playground.searchText(),form:{...o},plan:u(g),from:{sheet:e.run.sheet,title:e.run.about.title,index:h?0:e.run.frame.cursor.index}})}catch(y){i=Z(e,y),O()}}function m(){let{cursor:a,rules:g,checks:h}=e.run.frame,y=h.filter(j=>j.violated).map(({id:j})=>j),w=g.filter(({on:j})=>!j).map(({id:j})=>A(j,e.run.sheet));return[e.t("explore.fromHere",{index:a.index}),w.length>0?e.t("explore.rulesOff",{names:w.join(e.t("page.and"))}):e.t("explore.rulesOn"),...y.length>0&&a.index>0?[e.t("explore.brokenAlready",{names:e.run.named(y)})]:[]].join(" ")}let x=(a,g,h,y,w)=>d`
    <div class="explore-row" ?hidden=${w}>
      <label for="explore-${a}">${g}</label>${h}${y&&R(y)}
    </div>`;function v(a,g){return d`<select id="explore-${a}" @change=${P(y=>{o[a]=y,s=u().isSeeded,O()})}>${G(g,o[a])}</select>`}let $=(a,g,h,y)=>d`
    <textarea id="explore-${a}" rows=${h} spellcheck="false" placeholder=${y} .value=${o[g]}
      @input=${P(w=>o[g]=w)}></textarea>`,b=(a,g,h)=>d`
    <label class="explore-tick">
      <input type="checkbox" .checked=${g} @change=${P((y,{checked:w})=>h(w))}> ${a}
    </label>`,E=(a,g,h)=>b(a,!o[g].includes(h),y=>{o[g]=y?o[g].filter(w=>w!==h):[...o[g],h]}),M=(a,g,h,{min:y,max:w,placeholder:j})=>d`
    <input type="number" id="explore-${a}" min=${y} max=${w} step="1" inputmode="numeric"
      placeholder=${j} .value=${g}
      @change=${P((ee,te)=>te.value=String(h(ee)))}>`,W=(a,g,h,y)=>M(a,g,w=>y(Math.max(0,Math.min(h,Math.floor(Number(w))||0))),{min:0,max:h}),_=(a,g)=>String(Math.max(1,Math.floor(Number(a))||Number(g)));function T(){let a=[...Ke.map(h=>({value:h,words:e.t(`explore.goal.${h}`)})),...n.properties.slice(1).map(h=>({value:`property ${h}`,words:D(e,h)}))],g=$("expect","goalText",2,"n1 committed 1");return[x("goal",e.t("explore.goal"),v("goal",a)),x("expect",e.t("explore.goal.expectText"),g,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function f(){let{budget:a}=o,g=w=>d`
      <div class="explore-kind">
        <label for="explore-${w[0]}">${Re(e,w[0])}</label>
        ${W(...w,Ye,j=>w[1]=j)}
      </div>`,h=a.slice(se),y=()=>[...h,...n.budget.slice(se)].some(([,w])=>w>0);return d`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${a.slice(0,se).map(g)}</div>
        <details ?open=${U([],y)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${h.map(g)}</div>
        </details>
        ${R(e.t("explore.budgetHint"))}
      </fieldset>`}function p(){let a=n.searches.map(S=>({value:S,words:e.t(`explore.search.${S}`)})),g=e.run.sheet.timers.map(({name:S},ze)=>E(S,"silent",n.timers[ze])),h=n.reductions.map(S=>E(e.t(`explore.reduction.${S}`),"off",S)),y=W("seed",o.seed,Qe,S=>o.seed=String(S)),w=W("wait",o.waitMs,Je,S=>o.waitMs=String(S)),j=S=>o.states=_(S,e.run.playground.searchForm(!1).states),ee=S=>o.depth=S&&_(S,"1"),te=M("depth",o.depth,ee,{min:1,placeholder:e.t("explore.noLimit")});return d`
      <details ?open=${U([],()=>u().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${x("search",e.t("explore.search"),v("search",a),e.t("explore.searchHint"))}
        ${x("seed",e.t("explore.seed"),y,e.t("explore.seedHint"),!s)}
        ${x("offers",e.t("explore.offers"),$("offers","offers",4),e.t("explore.offersHint"))}
        ${g.length>0&&d`<fieldset><legend>${e.t("explore.timersFire")}</legend>${g}</fieldset>`}
        ${b(e.t("explore.askLeaders"),o.asksLeaders,S=>o.asksLeaders=S)}
        ${b(e.t("explore.timely"),o.isTimely,S=>o.isTimely=S)}
        ${b(e.t("explore.only"),o.isOnly,S=>o.isOnly=S)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${h}</fieldset>
        ${x("wait",e.t("explore.wait"),w,e.t("explore.waitHint"))}
        ${x("states",e.t("explore.statesMost"),M("states",o.states,j,{min:1}))}
        ${x("depth",e.t("explore.depthMost"),te)}
      </details>`}function O(){let a=d`
      ${C(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${T()}${R(m())}${f()}${p()}
      ${I(d`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!i}>${i}</p>`;L($e(o,a),r)}function k(a){l=Y(e),n=e.run.playground.searchOptions(),o=structuredClone(a),s=u().isSeeded}return{root:r,searchFor(a,g){k(a),c(g,!0)},searchFromStart(a,{rule:g,goal:h="violation"}={}){k({...e.run.playground.searchForm(!0),goal:h,isOnly:h!=="violation"}),c(a,!1,e.run.playground.searchStart(g))},update(){l!==Y(e)&&k(e.run.playground.searchForm(!1)),O()}}}var Ze=["breadth","deepening"],[Ce,et]=["states reached","depth reached"],Le=4,ie=new WeakMap;function De(e,t,r){if(t.isOpen)return r;if(t.state==="refused")return d`<p class="warn" role="alert">${e.say(t.problem)}</p>`;let n=t.state==="found"?tt(e,t):[re(e,t),rt(e,t)],o=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=Fe(e,t,l=>o&&e.panels.show("protocol",{line:l,search:t}));return[n,s,r,nt(e,t)]}var le=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,Ie=(e,t)=>le(e,t).invariants.find(({id:r})=>r===t.found?.view?.property);function He(e,t){return e.t("explore.searchedFrom",{protocol:le(e,t).title,title:e.words(t.from.title)||e.t("header.untitled"),index:t.from.index,goal:K(e,t.form)})}function ce(e,t){let r=t.found?.view?.property;return r?Ie(e,t)?e.t("explore.violated",{property:A(r,le(e,t))}):e.t("explore.foundOne",{property:D(e,r)}):""}function tt(e,t){let{story:r,found:n}=t;if(!r||!n?.view)return null;let{property:o,why:s}=n.view,l=Ie(e,t),i=Ze.includes(n.view.search)?"explore.within":"explore.withinAny",[u,c,m]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],x=($,b)=>We(e,b,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${$}`}),v=`${ae()}#${r.link.replace(/^#/,"")}`;return d`
    <div class="explore-found${o?"":" reached"}">
      <p>
        <b>${ce(e,t)||e.t("explore.reached",{goal:K(e,t.form)})}</b>
        ${l&&` ${l.text}`}
      </p>
      ${o&&d`<p class="why">${e.say(s??"")}</p>`}
      ${R(e.t(i,{budget:X(e,n.budget)})+Ve(e,n.seed))}
    </div>
    ${re(e,t)}
    ${I(F(e.t("explore.play"),()=>ue(e,t),{look:"strong",name:"play"}),ie.get(e.run.playground)===r&&F(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${C(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map(($,b)=>d`<li><code>${e.say($)}</code><small>${ke(e,r,b)}</small></li>`)}
    </ol>
    ${x(u,d`<input type="text" readonly .value=${v} aria-label=${u}>`)}
    ${H(c,x(c,d`<textarea readonly rows="8" aria-label=${c} .value=${r.text}></textarea>`))}
    ${r.transcript&&H(m,x(m,d`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${m} .value=${r.transcript}></textarea>`))}`}async function ue(e,t,r=!0){let{story:n}=t;if(!n)return;let o=e.run.isModified;if(ie.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:r}))return}catch(s){return e.toast(Z(e,s),"bad")}Se(e,n),ie.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),o&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"}),z()||e.playback.play()}var Ve=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function ot(e,{state:t,view:r,why:n}){if(t==="exhausted")return"";let o=r?.progress===Ce?"states":r?.progress===et?"depth":"some",s=e.t(`explore.part.${r?o:"none"}`,{count:r?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function rt(e,t){let r=c=>d`
    <li>${X(e,c.budget)}${Ve(e,c.seed)}<span class="quiet">${ot(e,c)}</span></li>`,n=t.covered(),o=t.levels.filter(({state:c})=>["limited","stopped","died"].includes(c)),s=o.length-Le,l=t.state==="limited"&&t.levels.some(({view:c})=>c?.progress===Ce),i=t.isRandomised?"explore.coveredRandomised":"explore.covered",u=t.reported?.conclusion?.verdict==="holds"?i:"explore.searched";return[d`<p>${e.t(n.length>0?u:"explore.coveredNothing")}</p>`,n.length>0&&d`<div class="explore-covered"><ul>${n.map(r)}</ul></div>`,o.length>0&&d`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,Le).map(r)}</ul>
          ${s>0&&R(e.t("explore.andMore",{count:s}))}
          ${l&&R(e.t("explore.toSeeMore"))}
        </div>`]}function nt(e,t){let{pruned:r,collisionsMillionths:n}=t.totals(),{off:o}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),l=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:i,text:u})=>Ae.includes(i)&&!["budget","cluster"].includes(i)&&e.say(u)),...je.map((i,u)=>r[u]>0&&e.t(`explore.pruned.${i}`,{count:r[u].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return H(e.t("explore.notLookedAt"),d`<ul>${l.map(i=>i&&d`<li>${i}</li>`)}</ul>`)}var V=(e,t)=>Math.round(t).toLocaleString(e.language);function qe(e,t){let{distinct:r,depth:n}=t.totals(),o=e.t("explore.said",{states:V(e,r),depth:V(e,n)});return[ne(e,t),ce(e,t),o].filter(Boolean).join(" ")}function Ue(e,t){let{isOpen:r,levels:n}=t,o=ne(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:V(e,t.totals().done),all:V(e,n.length)}),l=t.state==="paused",i=I(F(e.t(l?"explore.go":"explore.pause"),()=>l?t.goOn():t.pause(),{name:"pause"}),F(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return d`
    <h2 class="panel-heading" tabindex="-1">${o}${r&&n.length>1&&d`<small>${s}</small>`}</h2>
    ${R(He(e,t))}
    ${r&&d`<progress max="1" value=${t.share} aria-label=${o}></progress>${i}`}
    ${De(e,t,st(e,t))}`}function st(e,t){let r=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(s,l)=>d`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${l}</dd></div>`;return d`
    <dl class="explore-facts">
      ${o("states",V(e,r.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>o(s,V(e,r[s])))}
      ${o("memory",e.t("explore.megabytes",{count:V(e,r.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&o("workers",V(e,r.workers))}
    </dl>`}var it=2,lt=["linearizable","answered-unrepaired"];function Pe(e,{withAllRules:t,searchKnown:r,searchFromStart:n}){let{sheet:o,frame:s,about:l}=e.run,i=s.notableRulesOff?Oe(e.run).slice(0,Math.min(it,s.notableRulesOff)):o.rules.slice(0,1),u=l.clients>0&&o.operations.length>0?lt:[],c=(m,x)=>d`<li>${F([ye("search",15),m],x)}</li>`;return d`
    ${C(e.t("explore.ask"),e.t("explore.askHint"))}
    <ul>
      ${i.map(({id:m})=>c(e.t("explore.ask.rule",{rule:A(m,o)}),()=>r(m)))}
      ${t.map(m=>c(e.t("explore.ask.allOn",{name:J(e,m)}),()=>r(m)))}
      ${c(e.t("explore.ask.violation"),()=>n("violation"))}
      ${u.map(m=>c(e.t(`explore.ask.${m}`),()=>n(`property ${m}`)))}
    </ul>`}var ct=40,ut=4;function Be(e){let t=N("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return L([C(e.t("explore.around")),R(e.t("explore.aroundPlaying"))],t);let r=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];L(U(r,()=>mt(e)),t)}}}function mt(e){let{cursor:t,last:r}=e.run.frame,n=ft(e).map(u=>({...u,reason:e.run.refusal(u.action)})),o=n.filter(({reason:u})=>u===null).map(u=>({...u,after:dt(e,u.action)})),s=n.filter(({reason:u})=>u!==null).map(({label:u,reason:c})=>d`<li>${F(u,()=>{},{disabled:!0})}<span class="quiet">${c}</span></li>`),l=new Set(o.map(({after:u})=>u.state)),i=F(e.t("explore.before",{action:r.text}),()=>e.playback.step(-1));return d`
    ${C(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:l.size}))}
    ${t.index>0&&d`<p class="graph-before">${i}</p>`}
    ${R(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${pe(o,({key:u})=>u,({action:u,after:c})=>at(e,u,c))}
    </ul>
    ${s.length>0&&H(e.t("explore.impossible",{count:s.length}),d`<ul class="graph">${s}</ul>`)}`}function at(e,t,{text:r,same:n,sent:o,state:s,violated:l}){let i=[n&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return d`
    <li>
      ${F(r,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,ut)}
      </span>
      ${i.length>0&&d`<span class="quiet">${i.join(" · ")}</span>`}
      ${l.length>0&&d`<span class="bad">${e.t("explore.breaks",{what:e.run.named(l)})}</span>`}
    </li>`}function dt(e,{type:t,message:r,node:n,client:o,side:s,timer:l,command:i,operation:u}){return e.run.playground.after(t,r??n??o??s?.[0]??0,l??i??0,u)}function ft(e){let{nodes:t,clients:r,messages:n,cuts:o}=e.run.frame,s=[],l=(c,m,...x)=>s.push({action:c,label:e.run.playground.translator?.phrase({template:m,values:x})??m.replace(/\{(\d)\}/g,(v,$)=>x[$]),key:Object.values(c).join("-")}),i=Math.min(n.length,ct*9);for(let c=0;c<i;c+=9){let m=n[c+q.id],[x,v]=[q.from,q.to].map($=>oe(e.run,n[c+$]));l({type:"deliver",message:m},"deliver {0}->{1}",x,v)}t.forEach(({name:c},m)=>{e.run.sheet.timers.forEach((x,v)=>l({type:"fire",node:m,timer:v},"timeout {0} {1}",c,x.name)),e.run.sheet.commands.forEach((x,v)=>{e.run.frame.figure?.commands[v]==="action"&&l({type:"command",node:m,command:v,argument:m},"{0}: {1}",c,x.name)})});let{offers:u}=e.run.playground.searchOptions();r.forEach(({name:c},m)=>{for(let x of new Set(u))l({type:"invoke",client:m,operation:x},"{0}: {1}",c,x);for(let x of["retry","give-up"])l({type:x,client:m},`${x} {0}`,c)}),t.forEach(({name:c},m)=>{for(let x of["crash","restart"])l({type:x,node:m},`${x} {0}`,c);l({type:"partition",side:[m]},"isolate {0}",c)});for(let c=0;c<i;c+=9){let m=[q.from,q.to].map(x=>oe(e.run,n[c+x]));l({type:"drop",message:n[c+q.id]},"drop {0}->{1}",...m)}return o.some(c=>c.length>0)&&l({type:"heal-all"},"heal"),s}ge("features/explore/explore.css");var xt=5e3,gt=200;function Fo(e,t){let r=null,n=()=>[t.run.about.protocol,t.run.playground.program()?.trim()].join(),o="",s={state:"",atMs:0},l=_e(t,f=>b(f,l.root)),i=Ne(t,{searchFor:(f,p)=>l.searchFor(f,O=>b(O,p)),searchWithout:(f,p)=>l.searchFromStart(O=>b(O,p),{rule:f}),clear:E}),u=N("section",{class:"explore-questions"}),c=Be(t),m=N("div",{class:"explore-progress"}),x=N("p",{class:"unseen",role:"status","aria-live":"polite"}),v=N("p",{class:"warn",hidden:!0});e.append(N("div",{class:"panel explore"},v,u,i.root,l.root,m,x,c.root));let $=he(W,()=>r?.isOpen?gt:0);function b(f,p,O=!1){r?.stop();let k=r=new Me(f,y=>Te(t,f,y)),{playground:a}=t.run;o=n();let{branch:g,index:h}=t.run.frame.cursor;k.onChange=()=>{if($(),k.state!=="found"||!k.story)return;k.onChange=$;let{cursor:y}=t.run.frame;!(t.run.playground===a&&y.branch===g&&y.index===h)||t.playback.playing||r!==k||(O&&t.panels.show(""),ue(t,k,!1))},p.after(m),W(),m.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"})}function E(){r?.stop(),r=null,L(null,m),s.state=x.textContent=""}function M(){let f=Pe(t,{withAllRules:i.withAllRules(),searchKnown:p=>i.find(p,u),searchFromStart:p=>l.searchFromStart(O=>b(O,u),{goal:p})});L(f,u)}function W(){if(!r)return;let f=m.contains(document.activeElement);if(L(Ue(t,r),m),f&&!m.contains(document.activeElement)){let p=m.querySelector('[data-do="play"]')??m.querySelector("h2");p instanceof HTMLElement&&p.focus({preventScroll:!0})}r.state!==s.state&&!r.isOpen&&m.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(r.state===s.state&&performance.now()-s.atMs<xt)&&(s={state:r.state,atMs:performance.now()},x.textContent=qe(t,r))}function _(f){try{T(f)}catch(p){if(Object(p).kind!=="subject")throw p;let{playground:O}=t.run;Q(()=>t.run.playground===O&&T(f)).catch(k=>t.reportNotFetched(k))}}function T({without:f="",start:p=!1}={}){v.hidden=!t.savedRuns.hasDraft,v.textContent=t.t("explore.draft");let O=f||(p?i.ofViolation():"");i.update(O,p),M(),l.update(),c.update(),p&&!O&&l.searchFromStart(k=>b(k,l.root,!0))}return t.on("open",({isSame:f})=>r&&(f||!r.isOpen)&&n()!==o&&E()),t.on(["language","open"],W),{update:_}}export{Fo as create};
