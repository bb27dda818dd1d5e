import{a as qe,b as Te,c as ie,d as Le,e as _e,f as Z,g as Ce,h as je,i as ae,k as de,m as De}from"./shared.85c3f396.js";import{a as Ne}from"./shared.2487b4fb.js";import{a as Fe}from"./shared.7337485e.js";import"./shared.c6684061.js";import{b as We,c as Ae}from"./shared.ec403f36.js";import{b as Oe}from"./shared.88824327.js";import{a,d as z,e as be,h as C,i as we,j as ve,k as j,l as A,m as U,n as N,q as P,r as Y,t as ke,u as H,v as Se}from"./shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.7d56c2fa.js";import"./shared-course-designs-panel-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.0c124f79.js";import"./shared.dd3d100e.js";import{E as ue,Gb as me,N as Q,O as _,Wc as Ee,X as ye,Xc as Me,Yc as Re,ba as se,eb as F,q as pe,rb as G,x as ne}from"./main.js";var Ie=["dead","idle","equal","reordered","budget","depth"];function ee(e,{goal:t,goalText:n}){return t==="expect"?n.trim().replace(/\s*\n\s*/g,e.t("page.and")):t.startsWith("property ")?V(e,t.slice(9)):e.t(`explore.goal.${t}`)}function te(e){let{id:t,timers:n,rules:r,operations:o}=e.run.sheet,{nodes:i,settings:u}=e.run.about,l=e.run.frame.figure?.isDeclared&&[e.run.playground.program()?.trim(),i,u],c=Oe(e.run.recoveryText);return JSON.stringify([t,c,n.map(({name:s})=>s),r.map(s=>s.id),o,l,ie(e)])}function V(e,t){return Me(e.language,`explore.property.${t}`)??e.t("explore.property",{model:F(t,e.run.sheet)})}var oe=(e,t)=>e.translated(t.replaceAll("-"," "));function He(e,{form:t,from:{sheet:n}},{property:r,why:o}){let i=n.invariants.find(({id:l})=>l===r),u=ee(e,t);return{language:e.language,title:i?e.t("explore.title.breaks",{property:F(i.id,n)}):e.t("explore.title.reaches",{goal:r?V(e,r):u}),note:r&&o?e.translated(o):e.t("explore.reached",{goal:u})}}function Ve(e,{searchFor:t,searchWithout:n,clear:r}){let o=_("section",{class:"explore-counterexamples"}),i=[],u="",l="",c=!1,s=()=>i.map(({entry:p})=>p.rule).filter(p=>!J(e,p));function d(p){[l,c]=[p,!0],h()}function h(){let{sheet:p,frame:E}=e.run,S=m=>{let y=E.rules.filter(({on:M})=>M===m).map(({id:M})=>({value:M,words:F(M,p)})),R=e.t(m?"explore.known.areOn":"explore.known.areOff");return y.length>0&&a`<optgroup label=${R}>${Y(y,l)}</optgroup>`},{text:v=e.t("explore.known.allOnText"),without:q}=J(e,l)??{},T=s().map(m=>({value:m,words:e.t("explore.known.noRule",{name:oe(e,m)})})),f=a`
      <div>${j(e.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${e.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${H(d)}>${Y(T,l)}${S(!1)}${S(!0)}</select>
      </div>
      <div>
        <p>${v}</p>
        ${q&&A(a`<b>${e.t("rules.without")}</b>${q}`)}
        ${U(N(e.t("explore.known.go"),()=>w(o),{look:"strong",name:"search"}))}
        ${z([i,l,e.language],()=>i.filter(m=>m.entry.rule===l).map(m=>P(e.t("explore.known.setup"),tt(e,m))))}
      </div>`;C(f,o)}async function w(p){let[E,S]=[e.run.isModified,e.run.about.nodes];c=!0;let v=i.find(m=>m.entry.rule===l);if(!v)return n(l,p);r();try{let m=await ne(()=>et(e,v));if(!await e.run.openText(m,{isModified:!1}))return;e.playback.seek(0,e.run.frame.cursor.length)}catch(m){return e.reportError(m)}E&&e.savedRuns.offerLatest();let q=e.run.frame.rules.filter(({id:m,on:y})=>!y&&m!==l).map(({id:m})=>F(m,e.run.sheet)),{nodes:T}=e.run.about,f=[T!==S&&e.t("explore.known.nodes",{nodes:T}),q.length>0&&e.t("explore.known.alsoOff",{names:q.join(e.t("page.and"))})].filter(Boolean);f.length>0&&e.toast(f.join(" ")),t(v.form,p)}return{root:o,withAllRules:s,find(p,E){d(p),w(E)},ofViolation(){let{violated:p}=e.run.frame.last;return e.run.playground.knownCounterexamples().map(({entry:S})=>S).find(S=>!J(e,S.rule)&&p.includes(S.property??""))?.rule??""},update(p,E){let S=te(e)+(e.run.playground.program()??"");if(u!==S&&([u,i,c]=[S,e.run.playground.knownCounterexamples(),!1]),p?[l,c]=[p,!0]:c||(l=e.run.frame.rules.find(({on:v})=>!v)?.id??s()[0]??e.run.sheet.rules[0]?.id??""),o.hidden=l==="",o.hidden||h(),!!p){if(E)return void w(o);o.querySelector('[data-do="search"]')?.focus({preventScroll:!0}),o.scrollIntoView({block:"nearest"})}}}}var J=(e,t)=>e.run.sheet.rules.find(n=>n.id===t);function et(e,{entry:{rule:t,text:n}}){let r=J(e,t)?F(t,e.run.sheet):oe(e,t),o=J(e,t)?"explore.known.title":"explore.known.allOn",i=c=>Ee(c,o,{rule:r}),u=J(e,t)?.without??"",l=e.language==="zh"?{"title.zh":i("zh"),"about.zh":u}:{about:u};return e.engine.Playground.described(n,{title:i("en"),...l})}function tt(e,{entry:{property:t,length:n,isLarger:r},form:o,header:i,goals:u,offers:l}){let{sheet:c,playground:s}=e.run,d=s.searchOptions(),{budget:h,silent:w,search:p,asksLeaders:E,isTimely:S,waitMs:v}=o,q=p===d.searches[0],T=c.timers.filter((L,I)=>w.includes(d.timers[I])).map(({name:L})=>L),f=[w.length>0&&e.t("explore.known.silent",{names:T.join(e.t("page.and"))}),S&&e.t("explore.known.timely"),E&&e.t("explore.known.askLeaders"),Number(v)!==d.waitMs&&e.t("explore.known.wait",{ms:v}),!q&&e.t(`explore.search.${p}`)].filter(Boolean),m=L=>ke(L.map(I=>a`<code>${I}</code>`)," · "),y=(L,I)=>a`<div><dt>${e.t(`explore.known.${L}`)}</dt><dd>${I}</dd></div>`,R=c.invariants.some(({id:L})=>L===t),M=e.t(q?"explore.known.shortest":"explore.known.atMost",{count:n});return a`
    <dl class="explore-known">
      ${t&&y("breaks",R?F(t,c):V(e,t))}
      ${!t&&y("reaches",m(u))}
      ${y("from",m(i))}
      ${y("within",Z(e,h))}
      ${l.length>0&&y("offers",m(l))}
      ${f.length>0&&y("also",f.join(e.t("explore.known.and")))}
      ${y("length",r?`${M} ${e.t("explore.known.larger")}`:M)}
    </dl>`}var ot=["violation","leaders","candidates","expect"],rt=99,nt=36e5,st=2**32-1,fe=5;function Ue(e,t){let n=_("form",{class:"explore-form",onsubmit:Se(()=>w(t,!1))}),r,o,i=!1,u="",l="",c=null,s=()=>c===e.run.playground,d=()=>e.run.playground.searchForm(ie(e)),h=(x=!1)=>e.run.playground.searchPlan(ue(o),x,qe);function w(x,g,$){l="",e.playback.pause(),D();try{let{playground:b,sheet:k,about:W,frame:X}=e.run,K=s()?b.searchText():b.searchStart($),O=s()?X.cursor.index:X.figure.isCell?p(K):0,ce={sheet:k,title:W.title,index:O};x({text:K,form:structuredClone(o),plan:h(g),from:ce},new Le(e,s()))}catch(b){l=se(e,b),D()}}function p(x){let g=e.engine.Playground.fromText(x),{length:$}=g.cursor();return g.free(),$}function E(){let x=[{value:"start",words:e.t("explore.from.start")},{value:"here",words:e.t("explore.from.here",{index:e.run.frame.cursor.index})}],g=b=>{c=b==="here"?e.run.playground:null,D()},$=Y(x,s()?"here":"start");return v("from",e.t("explore.from"),a`<select id="explore-from" @change=${H(g)}>${$}</select>`)}function S(){let{cursor:x,rules:g,checks:$}=e.run.frame,b=$.filter(W=>W.violated).map(({id:W})=>W),k=g.filter(({on:W})=>!W).map(({id:W})=>F(W,e.run.sheet));return[k.length>0?e.t("explore.rulesOff",{names:k.join(e.t("page.and"))}):e.t("explore.rulesOn"),...b.length>0&&x.index>0&&s()?[e.t("explore.brokenAlready",{names:e.run.named(b)})]:[]].join(" ")}let v=(x,g,$,b,k)=>a`
    <div class="explore-row" ?hidden=${k}>
      <label for="explore-${x}">${g}</label>${$}${b&&A(b)}
    </div>`;function q(x,g){return a`<select id="explore-${x}" @change=${H(b=>{o[x]=b,i=h().isSeeded,D()})}>${Y(g,o[x])}</select>`}let T=(x,g,$,b)=>a`
    <textarea id="explore-${x}" rows=${$} spellcheck="false" placeholder=${b} .value=${o[g]}
      @input=${H(k=>o[g]=k)}></textarea>`,f=(x,g,$)=>a`
    <label class="explore-tick">
      <input type="checkbox" .checked=${g} @change=${H((b,{checked:k})=>$(k))}> ${x}
    </label>`,m=(x,g,$)=>f(x,!o[g].includes($),b=>{o[g]=b?o[g].filter(k=>k!==$):[...o[g],$]}),y=(x,g,$,{min:b,max:k,placeholder:W})=>a`
    <input type="number" id="explore-${x}" min=${b} max=${k} step="1" inputmode="numeric"
      placeholder=${W} .value=${g}
      @input=${H($)} @change=${H((X,K)=>K.value=String($(X)))}>`,R=(x,g,$,b)=>y(x,g,k=>b(Math.max(0,Math.min($,Math.floor(Number(k))||0))),{min:0,max:$}),M=(x,g)=>String(Math.max(1,Math.floor(Number(x))||Number(g)));function L(){let x=[...ot.map($=>({value:$,words:e.t(`explore.goal.${$}`)})),...r.properties.slice(1).map($=>({value:`property ${$}`,words:V(e,$)}))],g=T("expect","goalText",2,"n1 committed 1");return[v("goal",e.t("explore.goal"),q("goal",x)),v("expect",e.t("explore.goal.expectText"),g,e.t("explore.goal.expectHint"),o.goal!=="expect")]}function I(){let{budget:x}=o,g=k=>a`
      <div class="explore-kind">
        <label for="explore-${k[0]}">${Ce(e,k[0])}</label>
        ${R(...k,rt,W=>k[1]=W)}
      </div>`,$=x.slice(fe),b=()=>[...$,...r.budget.slice(fe)].some(([,k])=>k>0);return a`
      <fieldset class="explore-budget">
        <legend>${e.t("explore.budget")}</legend>
        <div class="explore-kinds">${x.slice(0,fe).map(g)}</div>
        <details ?open=${z([],b)}>
          <summary>${e.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${$.map(g)}</div>
        </details>
        ${A(e.t("explore.budgetHint"))}
      </fieldset>`}function le(){let x=r.searches.map(O=>({value:O,words:e.t(`explore.search.${O}`)})),g=e.run.sheet.timers.map(({name:O},ce)=>m(O,"silent",r.timers[ce])),$=r.reductions.map(O=>m(e.t(`explore.reduction.${O}`),"off",O)),b=R("seed",o.seed,st,O=>o.seed=String(O)),k=R("wait",o.waitMs,nt,O=>o.waitMs=String(O)),W=O=>o.states=M(O,d().states),X=O=>o.depth=O&&M(O,"1"),K=y("depth",o.depth,X,{min:1,placeholder:e.t("explore.noLimit")});return a`
      <details ?open=${z([],()=>h().hasDetails)}>
        <summary>${e.t("explore.details")}</summary>
        ${v("search",e.t("explore.search"),q("search",x),e.t("explore.searchHint"))}
        ${v("seed",e.t("explore.seed"),b,e.t("explore.seedHint"),!i)}
        ${v("offers",e.t("explore.offers"),T("offers","offers",4),e.t("explore.offersHint"))}
        ${g.length>0&&a`<fieldset><legend>${e.t("explore.timersFire")}</legend>${g}</fieldset>`}
        ${f(e.t("explore.askLeaders"),o.asksLeaders,O=>o.asksLeaders=O)}
        ${f(e.t("explore.timely"),o.isTimely,O=>o.isTimely=O)}
        ${f(e.t("explore.only"),o.isOnly,O=>o.isOnly=O)}
        <fieldset><legend>${e.t("explore.reductions")}</legend>${$}</fieldset>
        ${v("wait",e.t("explore.wait"),k,e.t("explore.waitHint"))}
        ${v("states",e.t("explore.statesMost"),y("states",o.states,W,{min:1}))}
        ${v("depth",e.t("explore.depthMost"),K)}
      </details>`}function D(){let x=a`
      ${j(e.t("explore.heading"),e.t("explore.headingHint"))}
      ${L()}${E()}${A(S())}${I()}${le()}
      ${U(a`<button type="submit" class="strong">${e.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!l}>${l}</p>`;C(be(o,x),n)}function re(x){u=te(e),r=e.run.playground.searchOptions(),o=structuredClone(x),c=null,i=h().isSeeded}return{root:n,question:()=>`${s()} ${ue(o)}`,searchFor(x,g){re(x),c=e.run.playground,w(g,!0)},searchFromStart(x,{rule:g,goal:$}={}){re({...d(),...$&&{goal:$,isOnly:!0}}),w(x,!1,g)},update(){u!==te(e)&&re(d()),D()}}}var it=["breadth","deepening"],[Be,lt]=["states reached","depth reached"],Pe=4,xe=new WeakMap;function ze(e,t,n,r){if(t.isOpen)return r;if(t.state==="refused")return a`<p class="warn" role="alert">${e.translated(t.problem)}</p>`;let o=t.state==="found"?ct(e,t,n):[ae(e,t),mt(e,t)],i=De(e,t,u=>e.run.hasSource&&e.panels.show("protocol",{line:u,search:t}));return[o,i,r,at(e,t)]}var Ge=(e,t)=>e.run.sheet.invariants.find(({id:n})=>n===t.found?.view?.property);function Xe(e,t){return e.t("explore.searchedFrom",{protocol:e.run.sheet.title,title:Re(e.language,t.from.title)||e.t("header.untitled"),index:t.from.index,goal:ee(e,t.form)})}function ge(e,t){let n=t.found?.view?.property;return n?Ge(e,t)?e.t("explore.violated",{property:F(n,e.run.sheet)}):e.t("explore.foundOne",{property:V(e,n)}):""}function ct(e,t,n){let{story:r,found:o}=t;if(!r||!o?.view)return null;let{property:i,why:u}=o.view,l=Ge(e,t),c=it.includes(o.view.search)?"explore.within":"explore.withinAny",[s,d,h]=[e.t("explore.link"),e.t("explore.text"),e.t("explore.transcript")],w=(E,S)=>_e(e,S,e.t("explore.copy"),{label:`${e.t("explore.copy")}${e.t("page.colon")}${E}`}),p=`${pe()}#${r.link.replace(/^#/,"")}`;return a`
    <div class="explore-found${i?"":" reached"}">
      <p>
        <b>${ge(e,t)||e.t("explore.reached",{goal:ee(e,t.form)})}</b>
        ${l&&` ${l.text}`}
      </p>
      ${i&&a`<p class="why">${e.withNames(e.translated(u??""))}</p>`}
      ${A(e.t(c,{budget:Z(e,o.budget)})+Ke(e,o.seed))}
    </div>
    ${ae(e,t)}
    ${U(N(e.t("explore.play"),()=>he(e,t,n),{look:"strong",name:"play"}),xe.get(e.run.playground)===r&&N(e.t("explore.begun"),()=>e.playback.seek(0,t.from.index)))}
    ${j(e.t("explore.run"),e.t("explore.actions",{count:r.lines.length}))}
    <ol class="explore-run">
      ${r.lines.map((E,S)=>a`<li><code>${e.translated(E)}</code><small>${e.withNames(We(e,r,S))}</small></li>`)}
    </ol>
    ${w(s,a`<input type="text" readonly .value=${p} aria-label=${s}>`)}
    ${P(d,w(d,a`<textarea readonly rows="8" aria-label=${d} .value=${r.text}></textarea>`))}
    ${r.transcript&&P(h,w(h,a`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${h} .value=${r.transcript}></textarea>`))}`}async function he(e,t,n,r=!0){let{story:o}=t;if(!o)return;let i=e.run.isModified;if(xe.get(e.run.playground)!==o){try{if(!await n.openFound(o.text,{index:t.from.index,isModified:r}))return}catch(u){return e.toast(se(e,u),"bad")}Ae(e,o),xe.set(e.run.playground,o)}t.onChange(),e.playback.seek(0,t.from.index),i&&!r&&e.savedRuns.offerLatest(),document.getElementById("stage")?.scrollIntoView({block:"nearest",behavior:Q()?"auto":"smooth"}),Q()||e.playback.play()}var Ke=(e,t)=>t===null?"":` ${e.t("explore.ofSeed",{seed:t})}`;function ut(e,{state:t,view:n,why:r}){if(t==="exhausted")return"";let o=n?.progress===Be?"states":n?.progress===lt?"depth":"some",i=e.t(`explore.part.${n?o:"none"}`,{count:n?.distinct.toLocaleString(e.language)??0});return e.t("explore.part",{part:[i,r].filter(Boolean).join(e.t("page.and"))})}function mt(e,t){let n=s=>a`
    <li>${Z(e,s.budget)}${Ke(e,s.seed)}<span class="quiet">${ut(e,s)}</span></li>`,r=t.covered(),o=t.levels.filter(({state:s})=>["limited","stopped","died"].includes(s)),i=o.length-Pe,u=t.state==="limited"&&t.levels.some(({view:s})=>s?.progress===Be),l=t.isRandomised?"explore.coveredRandomised":"explore.covered",c=t.reported?.conclusion?.verdict==="holds"?l:"explore.searched";return[a`<p>${e.t(r.length>0?c:"explore.coveredNothing")}</p>`,r.length>0&&a`<div class="explore-covered"><ul>${r.map(n)}</ul></div>`,o.length>0&&a`
        <p>${e.t(t.state==="died"?"explore.notCoveredDied":"explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${o.slice(0,Pe).map(n)}</ul>
          ${i>0&&A(e.t("explore.andMore",{count:i}))}
          ${u&&A(e.t("explore.toSeeMore"))}
        </div>`]}function at(e,t){let{pruned:n,collisionsMillionths:r}=t.totals(),{off:o}=t.plan,i=(r/1e6).toLocaleString(e.language,{maximumFractionDigits:6}),u=[e.t("explore.assumes.budget"),e.t("explore.assumes.time"),...t.caveats.map(({kind:l,text:c})=>je.includes(l)&&!["budget","cluster"].includes(l)&&e.translated(c)),...Ie.map((l,c)=>n[c]>0&&e.t(`explore.pruned.${l}`,{count:n[c].toLocaleString(e.language)})),o.length>0&&e.t("explore.assumes.off",{names:o.join(e.t("page.and"))}),e.t("explore.collisions",{count:i})];return P(e.t("explore.notLookedAt"),a`<ul>${u.map(l=>l&&a`<li>${l}</li>`)}</ul>`)}var B=(e,t)=>Math.round(t).toLocaleString(e.language);function Ye(e,t){let{distinct:n,depth:r}=t.totals(),o=e.t("explore.said",{states:B(e,n),depth:B(e,r)});return[de(e,t),ge(e,t),o].filter(Boolean).join(" ")}function Je(e,t,n){let{isOpen:r,levels:o}=t,i=de(e,t),u=e.t(o[0].seed===null?"explore.rungs":"explore.seeds",{done:B(e,t.totals().done),all:B(e,o.length)}),l=t.state==="paused",c=U(N(e.t(l?"explore.go":"explore.pause"),()=>l?t.goOn():t.pause(),{name:"pause"}),N(e.t("explore.stop"),()=>t.stop(),{name:"stop"}));return a`
    <h2 class="panel-heading" tabindex="-1">${i}${r&&o.length>1&&a`<small>${u}</small>`}</h2>
    ${A(Xe(e,t))}
    ${r&&a`<progress max="1" value=${t.share} aria-label=${i}></progress>${c}`}
    ${ze(e,t,n,dt(e,t))}`}function dt(e,t){let n=t.totals(),r=(t.elapsedMs/1e3).toLocaleString(e.language,{minimumFractionDigits:1,maximumFractionDigits:1}),o=(i,u)=>a`<div data-key=${i}><dt>${e.t(`explore.${i}`)}</dt><dd>${u}</dd></div>`;return a`
    <dl class="explore-facts">
      ${o("states",B(e,n.distinct))}
      ${["generated","depth","rate","frontier"].map(i=>o(i,B(e,n[i])))}
      ${o("memory",e.t("explore.megabytes",{count:B(e,n.memoryBytes/1e6)}))}
      ${o("time",e.t("explore.seconds",{count:r}))}
      ${t.isOpen&&o("workers",B(e,n.workers))}
    </dl>`}var ft=2,xt=["linearizable","answered-unrepaired"];function Qe(e,{withAllRules:t,searchKnown:n,searchFromStart:r}){let{sheet:o,frame:i,about:u}=e.run,l=i.notableRulesOff?Ne(e.run).slice(0,Math.min(ft,i.notableRulesOff)):o.rules.slice(0,1),c=u.clients>0&&o.operations.length>0?xt:[],s=(d,h)=>a`<li>${N([ve("search",15),d],h)}</li>`;return a`
    ${j(e.t("explore.ask"),e.t("explore.askHint"))}
    <ul>
      ${l.map(({id:d})=>s(e.t("explore.ask.rule",{rule:F(d,o)}),()=>n(d)))}
      ${t.map(d=>s(e.t("explore.ask.allOn",{name:oe(e,d)}),()=>n(d)))}
      ${s(e.t("explore.ask.violation"),()=>r())}
      ${c.map(d=>s(e.t(`explore.ask.${d}`),()=>r(`property ${d}`)))}
    </ul>`}var gt=40,ht=4;function Ze(e){let t=_("section",{class:"explore-around"});return{root:t,update(){if(e.playback.playing)return C([j(e.t("explore.around")),A(e.t("explore.aroundPlaying"))],t);let n=[e.run.playground.fingerprint(),e.language,e.run.frame.cursor.index];C(z(n,()=>$t(e)),t)}}}function $t(e){let{cursor:t,last:n}=e.run.frame,r=bt(e).map(c=>({...c,reason:e.run.refusal(c.action)})),o=r.filter(({reason:c})=>c===null).map(c=>({...c,after:yt(e,c.action)})),i=r.filter(({reason:c})=>c!==null).map(({label:c,reason:s})=>a`<li>${N(c,()=>{},{disabled:!0})}<span class="quiet">${s}</span></li>`),u=new Set(o.map(({after:c})=>c.state)),l=N(e.t("explore.before",{action:e.withNames(n.text)}),()=>e.playback.step(-1));return a`
    ${j(e.t("explore.around"),e.t("explore.aroundHint",{actions:o.length,states:u.size}))}
    ${t.index>0&&a`<p class="graph-before">${l}</p>`}
    ${A(e.t("explore.digits"))}
    <p class="graph-now"><span class="graph-node is-now"></span>${e.t("explore.now",{index:t.index})}</p>
    <ul class="graph" aria-label=${e.t("explore.possible")}>
      ${we(o,({key:c})=>c,({action:c,after:s})=>pt(e,c,s))}
    </ul>
    ${i.length>0&&P(e.t("explore.impossible",{count:i.length}),a`<ul class="graph">${i}</ul>`)}`}function pt(e,t,{text:n,same:r,sent:o,state:i,violated:u}){let l=[r&&e.t("explore.sameState"),o>0&&e.t("explore.sends",{count:o})].filter(Boolean);return a`
    <li>
      ${N(n,()=>e.run.act(t))}
      <span class="graph-node${r?" is-now":""}" title=${e.t("explore.stateNumber")}>
        ${!r&&i.slice(0,ht)}
      </span>
      ${l.length>0&&a`<span class="quiet">${l.join(" · ")}</span>`}
      ${u.length>0&&a`<span class="bad">${e.t("explore.breaks",{what:e.run.named(u)})}</span>`}
    </li>`}function yt(e,{type:t,message:n,node:r,client:o,side:i,timer:u,command:l,operation:c}){return e.run.playground.after(t,n??r??o??i?.[0]??0,u??l??0,c)}function bt(e){let{nodes:t,clients:n,messages:r,cuts:o}=e.run.frame,i=[],u=(s,d,...h)=>{let w=d.replace(/\{(\d)\}/g,(E,S)=>h[S]),p=e.translated({english:w,template:d,values:h.map(E=>({english:E}))});i.push({action:s,label:p,key:Object.values(s).join("-")})},l=Math.min(r.length,gt*9);for(let s=0;s<l;s+=9){let d=r[s+G.id],[h,w]=[G.from,G.to].map(p=>me(e.run,r[s+p]));u({type:"deliver",message:d},"deliver {0}->{1}",h,w)}t.forEach(({name:s},d)=>{e.run.sheet.timers.forEach((h,w)=>u({type:"fire",node:d,timer:w},"timeout {0} {1}",s,h.name)),e.run.sheet.commands.forEach((h,w)=>{e.run.frame.figure?.commands[w]==="action"&&u({type:"command",node:d,command:w,argument:d},"{0}: {1}",s,h.name)})});let{offers:c}=e.run.playground.searchOptions();n.forEach(({name:s},d)=>{for(let h of new Set(c))u({type:"invoke",client:d,operation:h},"{0}: {1}",s,h);for(let h of["retry","give-up"])u({type:h,client:d},`${h} {0}`,s)}),t.forEach(({name:s},d)=>{for(let h of["crash","restart"])u({type:h,node:d},`${h} {0}`,s);u({type:"partition",side:[d]},"isolate {0}",s)});for(let s=0;s<l;s+=9){let d=[G.from,G.to].map(h=>me(e.run,r[s+h]));u({type:"drop",message:r[s+G.id]},"drop {0}->{1}",...d)}return o.some(s=>s.length>0)&&u({type:"heal-all"},"heal"),i}ye("features/explore/explore.css");var wt=5e3,vt=200;function Ho(e,t){let n=null,r={state:"",atMs:0},o=Ue(t,(f,m)=>w(f,m,o.root)),i=(f,m)=>(y,R)=>w(y,R,f,m),u=Ve(t,{searchFor:(f,m)=>o.searchFor(f,i(m)),searchWithout:(f,m)=>o.searchFromStart(i(m),{rule:f}),clear:p}),l=_("section",{class:"explore-questions"}),c=Ze(t),s=_("div",{class:"explore-progress"}),d=_("p",{class:"unseen",role:"status","aria-live":"polite"});e.append(_("div",{class:"panel explore"},l,u.root,o.root,s,d,c.root));let h=Fe(v,()=>n?.search.isOpen?vt:0);function w(f,m,y,R=!1){n?.search.stop();let M=new Te(f,D=>He(t,f,D));n={search:M,basis:m,question:o.question()};let{playground:L}=t.run,{branch:I,index:le}=t.run.frame.cursor;M.onChange=()=>{if(h(),M.state!=="found"||!M.story)return;M.onChange=h;let{cursor:D}=t.run.frame;!(t.run.playground===L&&D.branch===I&&D.index===le)||t.playback.playing||n?.search!==M||!m.matches||(R&&t.panels.show(""),he(t,M,m,!1))},y.after(s),v(),s.scrollIntoView({block:"nearest",behavior:Q()?"auto":"smooth"})}function p(){n?.search.stop(),n=null,E()}function E(){C(null,s),r.state=d.textContent=""}function S(){let f=Qe(t,{withAllRules:u.withAllRules(),searchKnown:m=>u.find(m,l),searchFromStart:m=>o.searchFromStart(i(l),{goal:m})});C(f,l)}function v(){if(!n)return;let{search:f,basis:m,question:y}=n;if(!m.matches)return f.pause(),E();if(!f.isOpen&&!f.found&&y!==o.question())return E();let R=s.contains(document.activeElement);if(C(Je(t,f,m),s),R&&!s.contains(document.activeElement)){let M=s.querySelector('[data-do="play"]')??s.querySelector("h2");M instanceof HTMLElement&&M.focus({preventScroll:!0})}f.state!==r.state&&!f.isOpen&&s.querySelector("h2")?.scrollIntoView({block:"nearest"}),!(f.state===r.state&&performance.now()-r.atMs<wt)&&(r={state:f.state,atMs:performance.now()},d.textContent=Ye(t,f))}function q(f){try{T(f)}catch(m){if(!["subject","part"].includes(Object(m).kind))throw m;let{playground:y}=t.run;ne(()=>t.run.playground===y&&T(f)).catch(R=>t.reportNotFetched(R))}}function T({without:f="",start:m=!1}={}){let y=f||(m?u.ofViolation():"");u.update(y,m),S(),o.update(),c.update(),v(),m&&!y&&o.searchFromStart(i(o.root,!0))}for(let f of["input","change"])o.root.addEventListener(f,v);return t.on(["language","open"],v),{update:q}}export{Ho as create};
