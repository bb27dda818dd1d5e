import{a as Ee,b as Me,c as We,d as X,e as Re,f as Ae,g as oe,i as re,k as Fe}from"./shared.c6d18c7e.js";import{a as Oe}from"./shared.2487b4fb.js";import{b as ke,c as Se}from"./shared.cb9f4192.js";import"./shared.c6684061.js";import"./shared.7bfda7d2.js";import{b as ve}from"./shared.f05a685d.js";import{a as d,d as U,e as $e,h as L,i as pe,j as ye,k as N,l as R,m as I,n as F,q,r as G,t as be,u as P,v as we}from"./shared-course-editor-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-steps-why.aedd2d3b.js";import"./shared.02ab2027.js";import{a as he}from"./shared.7337485e.js";import{Ib as te,J as fe,K as xe,N as z,O as j,X as ge,aa as Q,fa as V,m as me,t as ae,xb as A,z as de}from"./main.js";var Te=["dead","idle","equal","reordered","budget","depth"];function K(e,{goal:t,goalText:r}){return t==="expect"?r.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?C(e,t.slice(9)):e.t(`explore.goal.${t}`)}function Y(e){let{id:t,timers:r,rules:n,operations:o}=e.run.sheet,s=e.run.frame.figure?.isDeclared&&e.run.playground.program()?.trim(),l=ve(e.run.recoveryText);return JSON.stringify([t,l,r.map(({name:i})=>i),n.map(i=>i.id),o,s])}function C(e,t){return xe(e.language,`explore.property.${t}`)??e.t("explore.property",{model:A(t,e.run.sheet)})}var J=(e,t)=>e.say(t.replaceAll("-"," "));function _e(e,{form:t,from:{sheet:r}},{property:n,why:o}){let s=r.invariants.find(({id:i})=>i===n),l=K(e,t);return{language:e.language,title:s?e.t("explore.title.breaks",{property:A(s.id,r)}):e.t("explore.title.reaches",{goal:n?C(e,n):l}),note:n&&o?e.say(o):e.t("explore.reached",{goal:l})}}function je(e,{searchFor:t,searchWithout:r,clear:n}){let o=j("section",{class:"explore-counterexamples"}),s=[],l="",i="",c=!1,u=()=>s.map(({entry:h})=>h.rule).filter(h=>!B(e,h));function m(h){[i,c]=[h,!0],x()}function x(){let{sheet:h,frame:b}=e.run,E=g=>{let v=b.rules.filter(({on:T})=>T===g).map(({id:T})=>({value:T,words:A(T,h)})),D=e.t(g?"explore.known.areOn":"explore.known.areOff");return v.length>0&&d`<optgroup label=${D}>${G(v,i)}</optgroup>`},{text:M=e.t("explore.known.allOnText"),without:W}=B(e,i)??{},p=u().map(g=>({value:g,words:e.t("explore.known.noRule",{name:J(e,g)})})),y=d`
      <div>${N(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${P(m)}>${G(p,i)}${E(!1)}${E(!0)}</select>
      </div>
      <div>
        <p>${M}</p>
        ${W&&R(d`<b>${e.t("rules.without")}</b>${W}`)}
        ${I(F(e.t("explore.known.go"),()=>w(o),{look:"strong",name:"search"}))}
        ${U([s,i,e.language],()=>s.filter(g=>g.entry.rule===i).map(g=>q(e.t("explore.known.setup"),Xe(e,g))))}
      </div>`;L(y,o)}async function w(h){let[b,E]=[e.run.isModified,e.run.about.nodes];c=!0;let M=s.find(g=>g.entry.rule===i);if(!M)return r(i,h);n();try{let g=await ae(()=>Ge(e,M));if(!await e.run.openText(g,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(g){return e.reportError(g)}b&&e.savedRuns.offerLatest();let W=e.run.frame.rules.filter(({id:g,on:v})=>!v&&g!==i).map(({id:g})=>A(g,e.run.sheet)),{nodes:p}=e.run.about,y=[p!==E&&e.t("explore.known.nodes",{nodes:p}),W.length>0&&e.t("explore.known.alsoOff",{names:W.join(e.t("page.and"))})].filter(Boolean);y.length>0&&e.toast(y.join(" ")),t(M.form,h)}return{root:o,withAllRules:u,find(h,b){m(h),w(b)},ofViolation(){let{violated:h}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:E})=>E).find(E=>!B(e,E.rule)&&h.includes(E.property??""))?.rule??""},update(h,b){let E=Y(e)+(e.run.playground.program()??"");if(l!==E&&([l,s,c]=[E,e.run.playground.knownCounterexamples(),!1]),h?[i,c]=[h,!0]:c||(i=e.run.frame.rules.find(({on:M})=>!M)?.id??u()[0]??e.run.sheet.rules[0]?.id??""),o.hidden=i==="",o.hidden||x(),!!h){if(b)return void w(o);o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}var B=(e,t)=>e.run.sheet.rules.find(r=>r.id===t);function Ge(e,{entry:{rule:t,text:r}}){let n=B(e,t)?A(t,e.run.sheet):J(e,t),o=B(e,t)?"explore.known.title":"explore.known.allOn",s=c=>fe(c,o,{rule:n}),l=B(e,t)?.without??"",i=e.language==="zh"?{"title.zh":s("zh"),"about.zh":l}:{about:l};return e.engine.Playground.described(r,{title:s("en"),...i})}function Xe(e,{entry:{property:t,length:r,isLarger:n},form:o,header:s,goals:l,offers:i}){let{sheet:c,playground:u}=e.run,m=u.searchOptions(),{budget:x,silent:w,search:h,asksLeaders:b,isTimely:E,waitMs:M}=o,W=h===m.searches[0],p=c.timers.filter((a,f)=>w.includes(m.timers[f])).map(({name:a})=>a),y=[w.length>0&&e.t("explore.known.silent",{names:p.join(e.t("page.and"))}),E&&e.t("explore.known.timely"),b&&e.t("explore.known.askLeaders"),Number(M)!==m.waitMs&&e.t("explore.known.wait",{ms:M}),!W&&e.t(`explore.search.${h}`)].filter(Boolean),g=a=>be(a.map(f=>d`<code>${f}</code>`)," · "),v=(a,f)=>d`<div><dt>${e.t(`explore.known.${a}`)}</dt><dd>${f}</dd></div>`,D=c.invariants.some(({id:a})=>a===t),T=e.t(W?"explore.known.shortest":"explore.known.atMost",{count:r});return d`
    <dl class="explore-known">
      ${t&&v("breaks",D?A(t,c):C(e,t))}
      ${!t&&v("reaches",g(l))}
      ${v("from",g(s))}
      ${v("within",X(e,x))}
      ${i.length>0&&v("offers",g(i))}
      ${y.length>0&&v("also",y.join(e.t("explore.known.and")))}
      ${v("length",n?`${T} ${e.t("explore.known.larger")}`:T)}
    </dl>`}var Ke=["violation","leaders","candidates","expect"],Ye=99,Je=36e5,Qe=2**32-1,ne=5;function Le(e,t){let r=j("form",{class:"explore-form",onsubmit:we(()=>u(t,!1))}),n,o,s=!1,l="",i="",c=(a=!1)=>e.run.playground.searchPlan(de(o),a,Ee);function u(a,f,$){i="",e.playback.pause(),D();try{a({text:$??e.run.playground.searchText(),form:{...o},plan:c(f),from:{sheet:e.run.sheet,title:e.run.about.title,index:$?0:e.run.frame.cursor.index}})}catch(S){i=Q(e,S),D()}}function m(){let{cursor:a,rules:f,checks:$}=e.run.frame,S=$.filter(_=>_.violated).map(({id:_})=>_),k=f.filter(({on:_})=>!_).map(({id:_})=>A(_,e.run.sheet));return[e.t("explore.fromHere",{index:a.index}),k.length>0?e.t("explore.rulesOff",{names:k.join(e.t("page.and"))}):e.t("explore.rulesOn"),...S.length>0&&a.index>0?[e.t("explore.brokenAlready",{names:e.run.named(S)})]:[]].join(" ")}let x=(a,f,$,S,k)=>d`
    <div class="explore-row" ?hidden=${k}>
      <label for="explore-${a}">${f}</label>${$}${S&&R(S)}
    </div>`;function w(a,f){return d`<select id="explore-${a}" @change=${P(S=>{o[a]=S,s=c().isSeeded,D()})}>${G(f,o[a])}</select>`}let h=(a,f,$,S)=>d`
    <textarea id="explore-${a}" rows=${$} spellcheck="false" placeholder=${S} .value=${o[f]}
      @input=${P(k=>o[f]=k)}></textarea>`,b=(a,f,$)=>d`
    <label class="explore-tick">
      <input type="checkbox" .checked=${f} @change=${P((S,{checked:k})=>$(k))}> ${a}
    </label>`,E=(a,f,$)=>b(a,!o[f].includes($),S=>{o[f]=S?o[f].filter(k=>k!==$):[...o[f],$]}),M=(a,f,$,{min:S,max:k,placeholder:_})=>d`
    <input type="number" id="explore-${a}" min=${S} max=${k} step="1" inputmode="numeric"
      placeholder=${_} .value=${f}
      @change=${P((Z,ee)=>ee.value=String($(Z)))}>`,W=(a,f,$,S)=>M(a,f,k=>S(Math.max(0,Math.min($,Math.floor(Number(k))||0))),{min:0,max:$}),p=(a,f)=>String(Math.max(1,Math.floor(Number(a))||Number(f)));function y(){let a=[...Ke.map($=>({value:$,words:e.t(`explore.goal.${$}`)})),...n.properties.slice(1).map($=>({value:`property ${$}`,words:C(e,$)}))],f=h("expect","goalText",2,"n1 committed 1");return[x("goal",e.t("explore.goal"),w("goal",a)),x("expect",e.t("explore.goal.expectText"),f,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function g(){let{budget:a}=o,f=k=>d`
      <div class="explore-kind">
        <label for="explore-${k[0]}">${Re(e,k[0])}</label>
        ${W(...k,Ye,_=>k[1]=_)}
      </div>`,$=a.slice(ne),S=()=>[...$,...n.budget.slice(ne)].some(([,k])=>k>0);return d`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${a.slice(0,ne).map(f)}</div>
        <details ?open=${U([],S)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${$.map(f)}</div>
        </details>
        ${R(e.t("explore.budgetHint"))}
      </fieldset>`}function v(){let a=n.searches.map(O=>({value:O,words:e.t(`explore.search.${O}`)})),f=e.run.sheet.timers.map(({name:O},ze)=>E(O,"silent",n.timers[ze])),$=n.reductions.map(O=>E(e.t(`explore.reduction.${O}`),"off",O)),S=W("seed",o.seed,Qe,O=>o.seed=String(O)),k=W("wait",o.waitMs,Je,O=>o.waitMs=String(O)),_=O=>o.states=p(O,e.run.playground.searchForm(!1).states),Z=O=>o.depth=O&&p(O,"1"),ee=M("depth",o.depth,Z,{min:1,placeholder:e.t("explore.noLimit")});return d`
      <details ?open=${U([],()=>c().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${x("search",e.t("explore.search"),w("search",a),e.t("explore.searchHint"))}
        ${x("seed",e.t("explore.seed"),S,e.t("explore.seedHint"),!s)}
        ${x("offers",e.t("explore.offers"),h("offers","offers",4),e.t("explore.offersHint"))}
        ${f.length>0&&d`<fieldset><legend>${e.t("explore.timersFire")}</legend>${f}</fieldset>`}
        ${b(e.t("explore.askLeaders"),o.asksLeaders,O=>o.asksLeaders=O)}
        ${b(e.t("explore.timely"),o.isTimely,O=>o.isTimely=O)}
        ${b(e.t("explore.only"),o.isOnly,O=>o.isOnly=O)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${$}</fieldset>
        ${x("wait",e.t("explore.wait"),k,e.t("explore.waitHint"))}
        ${x("states",e.t("explore.statesMost"),M("states",o.states,_,{min:1}))}
        ${x("depth",e.t("explore.depthMost"),ee)}
      </details>`}function D(){let a=d`
      ${N(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${y()}${R(m())}${g()}${v()}
      ${I(d`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!i}>${i}</p>`;L($e(o,a),r)}function T(a){l=Y(e),n=e.run.playground.searchOptions(),o=structuredClone(a),s=c().isSeeded}return{root:r,searchFor(a,f){T(a),u(f,!0)},searchFromStart(a,{rule:f,goal:$="violation"}={}){T({...e.run.playground.searchForm(!0),goal:$,isOnly:$!=="violation"}),u(a,!1,e.run.playground.searchStart(f))},update(){l!==Y(e)&&T(e.run.playground.searchForm(!1)),D()}}}var Ze=["breadth","deepening"],[De,et]=["states reached","depth reached"],Ne=4,se=new WeakMap;function Ce(e,t,r){if(t.isOpen)return r;if(t.state==="refused")return d`<p class="warn" role="alert">${e.say(t.problem)}</p>`;let n=t.state==="found"?tt(e,t):[oe(e,t),rt(e,t)],o=t.text.includes(e.run.playground.program()?.trim()??"\0"),s=Fe(e,t,l=>o&&e.panels.show("protocol",{line:l,search:t}));return[n,s,r,nt(e,t)]}var ie=(e,{from:t})=>t.sheet.id===e.run.sheet.id?e.run.sheet:t.sheet,Ie=(e,t)=>ie(e,t).invariants.find(({id:r})=>r===t.found?.view?.property);function qe(e,t){return e.t("explore.searchedFrom",{protocol:ie(e,t).title,title:e.words(t.from.title)||e.t("header.untitled"),index:t.from.index,goal:K(e,t.form)})}function le(e,t){let r=t.found?.view?.property;return r?Ie(e,t)?e.t("explore.violated",{property:A(r,ie(e,t))}):e.t("explore.foundOne",{property:C(e,r)}):""}function tt(e,t){let{story:r,found:n}=t;if(!r||!n?.view)return null;let{property:o,why:s}=n.view,l=Ie(e,t),i=Ze.includes(n.view.search)?"explore.within":"explore.withinAny",[c,u,m]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],x=(h,b)=>We(e,b,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${h}`}),w=`${me()}#${r.link.replace(/^#/,"")}`;return d`
    <div class="explore-found${o?"":" reached"}">
      <p>
        <b>${le(e,t)||e.t("explore.reached",{goal:K(e,t.form)})}</b>
        ${l&&` ${l.text}`}
      </p>
      ${o&&d`<p class="why">${e.say(s??"")}</p>`}
      ${R(e.t(i,{budget:X(e,n.budget)})+He(e,n.seed))}
    </div>
    ${oe(e,t)}
    ${I(F(e.t("explore.play"),()=>ue(e,t),{look:"strong",name:"play"}),se.get(e.run.playground)===r&&F(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${N(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map((h,b)=>d`<li><code>${e.say(h)}</code><small>${ke(e,r,b)}</small></li>`)}
    </ol>
    ${x(c,d`<input type="text" readonly .value=${w} aria-label=${c}>`)}
    ${q(u,x(u,d`<textarea readonly rows="8" aria-label=${u} .value=${r.text}></textarea>`))}
    ${r.transcript&&q(m,x(m,d`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${m} .value=${r.transcript}></textarea>`))}`}async function ue(e,t,r=!0){let{story:n}=t;if(!n)return;let o=e.run.isModified;if(se.get(e.run.playground)!==n){try{if(!await e.run.openText(n.text,{isModified:r}))return}catch(s){return e.toast(Q(e,s),"bad")}Se(e,n),se.set(e.run.playground,n)}t.onChange(),e.playback.seek(0,t.from.index),o&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"}),z()||e.playback.play()}var He=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function ot(e,{state:t,view:r,why:n}){if(t==="exhausted")return"";let o=r?.progress===De?"states":r?.progress===et?"depth":"some",s=e.t(`explore.part.${r?o:"none"}`,{count:r?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[s,n].filter(Boolean).join(e.t("page.and"))})}function rt(e,t){let r=u=>d`
    <li>${X(e,u.budget)}${He(e,u.seed)}<span class="quiet">${ot(e,u)}</span></li>`,n=t.covered(),o=t.levels.filter(({state:u})=>["limited","stopped","died"].includes(u)),s=o.length-Ne,l=t.state==="limited"&&t.levels.some(({view:u})=>u?.progress===De),i=t.isRandomised?"explore.coveredRandomised":"explore.covered",c=t.reported?.conclusion?.verdict==="holds"?i:"explore.searched";return[d`<p>${e.t(n.length>0?c:"explore.coveredNothing")}</p>`,n.length>0&&d`<div class="explore-covered"><ul>${n.map(r)}</ul></div>`,o.length>0&&d`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,Ne).map(r)}</ul>
          ${s>0&&R(e.t("explore.andMore",{count:s}))}
          ${l&&R(e.t("explore.toSeeMore"))}
        </div>`]}function nt(e,t){let{pruned:r,collisionsMillionths:n}=t.totals(),{off:o}=t.plan,s=(n/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),l=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:i,text:c})=>Ae.includes(i)&&!["budget","cluster"].includes(i)&&e.say(c)),...Te.map((i,c)=>r[c]>0&&e.t(`explore.pruned.${i}`,{count:r[c].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:s})];return q(e.t("explore.notLookedAt"),d`<ul>${l.map(i=>i&&d`<li>${i}</li>`)}</ul>`)}var H=(e,t)=>Math.round(t).toLocaleString(e.language);function Ve(e,t){let{distinct:r,depth:n}=t.totals(),o=e.t("explore.said",{states:H(e,r),depth:H(e,n)});return[re(e,t),le(e,t),o].filter(Boolean).join(" ")}function Ue(e,t){let{isOpen:r,levels:n}=t,o=re(e,t),s=e.t(n[0].seed===null?"explore.rungs":"explore.seeds",{done:H(e,t.totals().done),all:H(e,n.length)}),l=t.state==="paused",i=I(F(e.t(l?"explore.go":"explore.pause"),()=>l?t.goOn():t.pause(),{name:"pause"}),F(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return d`
    <h2 class="panel-heading" tabindex="-1">${o}${r&&n.length>1&&d`<small>${s}</small>`}</h2>
    ${R(qe(e,t))}
    ${r&&d`<progress max="1" value=${t.share} aria-label=${o}></progress>${i}`}
    ${Ce(e,t,st(e,t))}`}function st(e,t){let r=t.totals(),n=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(s,l)=>d`<div data-key=${s}><dt>${e.t(`explore.${s}`)}</dt><dd>${l}</dd></div>`;return d`
    <dl class="explore-facts">
      ${o("states",H(e,r.distinct))}
      ${["generated","depth","rate","frontier"].map(s=>o(s,H(e,r[s])))}
      ${o("memory",e.t("explore.megabytes",{count:H(e,r.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:n}))}
      ${t.isOpen&&o("workers",H(e,r.workers))}
    </dl>`}var it=2,lt=["linearizable","answered-unrepaired"];function Pe(e,{withAllRules:t,searchKnown:r,searchFromStart:n}){let{sheet:o,frame:s,about:l}=e.run,i=s.notableRulesOff?Oe(e.run).slice(0,Math.min(it,s.notableRulesOff)):o.rules.slice(0,1),c=l.clients>0&&o.operations.length>0?lt:[],u=(m,x)=>d`<li>${F([ye("search",15),m],x)}</li>`;return d`
    ${N(e.t("explore.ask"),e.t("explore.askHint"))}
    <ul>
      ${i.map(({id:m})=>u(e.t("explore.ask.rule",{rule:A(m,o)}),()=>r(m)))}
      ${t.map(m=>u(e.t("explore.ask.allOn",{name:J(e,m)}),()=>r(m)))}
      ${u(e.t("explore.ask.violation"),()=>n("violation"))}
      ${c.map(m=>u(e.t(`explore.ask.${m}`),()=>n(`property ${m}`)))}
    </ul>`}var ut=40,ct=4;function Be(e){let t=j("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return L([N(e.t("explore.around")),R(e.t("explore.aroundPlaying"))],t);let r=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];L(U(r,()=>mt(e)),t)}}}function mt(e){let{cursor:t,last:r}=e.run.frame,n=ft(e).map(c=>({...c,reason:e.run.refusal(c.action)})),o=n.filter(({reason:c})=>c===null).map(c=>({...c,after:dt(e,c.action)})),s=n.filter(({reason:c})=>c!==null).map(({label:c,reason:u})=>d`<li>${F(c,()=>{},{disabled:!0})}<span class="quiet">${u}</span></li>`),l=new Set(o.map(({after:c})=>c.state)),i=F(e.t("explore.before",{action:r.text}),()=>e.playback.step(-1));return d`
    ${N(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:l.size}))}
    ${t.index>0&&d`<p class="graph-before">${i}</p>`}
    ${R(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${pe(o,({key:c})=>c,({action:c,after:u})=>at(e,c,u))}
    </ul>
    ${s.length>0&&q(e.t("explore.impossible",{count:s.length}),d`<ul class="graph">${s}</ul>`)}`}function at(e,t,{text:r,same:n,sent:o,state:s,violated:l}){let i=[n&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return d`
    <li>
      ${F(r,()=>e.run.act(t))}
      <span class="graph-node${n?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!n&&s.slice(0,ct)}
      </span>
      ${i.length>0&&d`<span class="quiet">${i.join(" · ")}</span>`}
      ${l.length>0&&d`<span class="bad">${e.t("explore.breaks",{what:e.run.named(l)})}</span>`}
    </li>`}function dt(e,{type:t,message:r,node:n,client:o,side:s,timer:l,command:i,operation:c}){return e.run.playground.after(t,r??n??o??s?.[0]??0,l??i??0,c)}function ft(e){let{nodes:t,clients:r,messages:n,cuts:o}=e.run.frame,s=[],l=(u,m,...x)=>s.push({action:u,label:e.run.playground.translator?.phrase({template:m,values:x})??m.replace(/\{(\d)\}/g,(w,h)=>x[h]),key:Object.values(u).join("-")}),i=Math.min(n.length,ut*9);for(let u=0;u<i;u+=9){let m=n[u+V.id],[x,w]=[V.from,V.to].map(h=>te(e.run,n[u+h]));l({type:"deliver",message:m},"deliver {0}->{1}",x,w)}t.forEach(({name:u},m)=>{e.run.sheet.timers.forEach((x,w)=>l({type:"fire",node:m,timer:w},"timeout {0} {1}",u,x.name)),e.run.sheet.commands.forEach((x,w)=>{e.run.frame.figure?.commands[w]==="action"&&l({type:"command",node:m,command:w,argument:m},"{0}: {1}",u,x.name)})});let{offers:c}=e.run.playground.searchOptions();r.forEach(({name:u},m)=>{for(let x of new Set(c))l({type:"invoke",client:m,operation:x},"{0}: {1}",u,x);for(let x of["retry","give-up"])l({type:x,client:m},`${x} {0}`,u)}),t.forEach(({name:u},m)=>{for(let x of["crash","restart"])l({type:x,node:m},`${x} {0}`,u);l({type:"partition",side:[m]},"isolate {0}",u)});for(let u=0;u<i;u+=9){let m=[V.from,V.to].map(x=>te(e.run,n[u+x]));l({type:"drop",message:n[u+V.id]},"drop {0}->{1}",...m)}return o.some(u=>u.length>0)&&l({type:"heal-all"},"heal"),s}ge("features/explore/explore.css");var xt=5e3,gt=200;function Ao(e,t){let r=null,n=()=>[t.run.about.protocol,t.run.playground.program()?.trim()].join(),o="",s={state:"",atMs:0},l=Le(t,p=>b(p,l.root)),i=je(t,{searchFor:(p,y)=>l.searchFor(p,g=>b(g,y)),searchWithout:(p,y)=>l.searchFromStart(g=>b(g,y),{rule:p}),clear:E}),c=j("section",{class:"explore-questions"}),u=Be(t),m=j("div",{class:"explore-progress"}),x=j("p",{class:"unseen",role:"status","aria-live":"polite"}),w=j("p",{class:"warn",hidden:!0});e.append(j("div",{class:"panel explore"},w,c,i.root,l.root,m,x,u.root));let h=he(W,()=>r?.isOpen?gt:0);function b(p,y,g=!1){r?.stop();let v=r=new Me(p,f=>_e(t,p,f)),{playground:D}=t.run;o=n();let{branch:T,index:a}=t.run.frame.cursor;v.onChange=()=>{if(h(),v.state!=="found"||!v.story)return;v.onChange=h;let{cursor:f}=t.run.frame;!(t.run.playground===D&&f.branch===T&&f.index===a)||t.playback.playing||r!==v||(g&&t.panels.show(""),ue(t,v,!1))},y.after(m),W(),m.scrollIntoView({block:"nearest",behavior:z()?"auto":"smooth"})}function E(){r?.stop(),r=null,L(null,m),s.state=x.textContent=""}function M(){let p=Pe(t,{withAllRules:i.withAllRules(),searchKnown:y=>i.find(y,c),searchFromStart:y=>l.searchFromStart(g=>b(g,c),{goal:y})});L(p,c)}function W(){if(!r)return;let p=m.contains(document.activeElement);if(L(Ue(t,r),m),p&&!m.contains(document.activeElement)){let y=m.querySelector('[data-do="play"]')??m.querySelector("h2");y instanceof HTMLElement&&y.focus({preventScroll:!0})}r.state!==s.state&&!r.isOpen&&m.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(r.state===s.state&&performance.now()-s.atMs<xt)&&(s={state:r.state,atMs:performance.now()},x.textContent=Ve(t,r))}return t.on("open",({isSame:p})=>r&&(p||!r.isOpen)&&n()!==o&&E()),t.on(["language","open"],W),{update({without:p="",start:y=!1}={}){w.hidden=!t.savedRuns.hasDraft,w.textContent=t.t("explore.draft");let g=p||(y?i.ofViolation():"");i.update(g,y),M(),l.update(),u.update(),y&&!g&&l.searchFromStart(v=>b(v,l.root,!0))}}}export{Ao as create};
