import{$build}from"./main.js";import{a as it}from"./5ad5529e.shared.js";import{a as st,c as S,e as nt,i as at,k as ct}from"./0fa57ff9.shared.js";import{a as rt}from"./7bf62a8d.shared.js";import{a as ot}from"./6c044444.shared.js";import{a as et}from"./343d49af.shared-first-gallery-forms-modules-overlays.js";import{c as tt}from"./932c0919.shared-first-gallery-forms-open-by-kind-overlays-why.js";import{a as P,c as V}from"./419aaa91.shared-ending-failures-first-gallery-forms-overlays.js";import{c as Z}from"./adf36380.shared-course-editor-first-gallery-forms-overlays.js";import{b as G,c as U}from"./6460d478.shared.js";import{a as c,f as M,h as u,j as w,l as z,n as f,o as Y,q as g,r as D,u as $,v as K,w as _}from"./4c2df104.shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import"./979657bc.shared-course-designs-panel-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.js";import{$ as A,A as L,C as N,F as O,H as W,I as j,Uc as J,Wc as Q,Y as q,_ as F,ba as B,fb as X,v as b,x as y,y as k}from"./main.js";var dt={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.module":"Your own library","new.moduleAbout":"as a .wasm file","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the scenario that this run starts from.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.copySetup":"Start empty, with the open run’s settings and rules","new.without":"Leave these rules off: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.account":"{account}.","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.noSingleRule":"No single rule was found that prevents it","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"The protocol ran as written. It does not guarantee this under the faults and timing of this run.","card.allOnModule":"The module’s own code lets it happen, given the events of this run.","card.wouldApply":"It would have applied at step {index}.","card.fromStart":"With this rule on from the start, the run keeps the invariant.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.answer":"Read the answer: {question}","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var yt=2;function lt(r,t){let{app:e}=r,o=e.run.isModified?null:e.run.answer;return c`
    <dl>
      <dt>${e.t("card.invariant")}</dt><dd class="quote">${t.invariant}</dd>
      ${kt(e,t)}
      ${(t.rule||y())&&gt(e,t)}
    </dl>
    ${xt(r,t)}
    ${o?.address&&c`<a class="card-answer" href=${o.address}>${e.t("card.answer",o)}</a>`}
    ${mt(e,"card.goOn",()=>r.dismiss(!0))}`}function pt(r,{violation:t,back:e}){let{app:o}=r;return c`
    ${o.lesson.id&&c`<p><b>${o.t("card.kept")}</b></p>`}
    <dl>
      <dt>${o.t("card.invariant")}</dt><dd class="quote">${w("check",18)}${t.invariant}</dd>
      <dt>${o.t("card.before")}</dt><dd>${ht(t)}</dd>
      <dt>${o.t("card.ruleOn",{index:(t.prevention?.from??0)+1})}</dt>
      <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${t.rule?.text}</div></dd>
    </dl>
    <div class="card-actions">
      ${p(o.t("card.goOnKept"),"primary",()=>r.endReplay(!0),"play")}
      ${p(o.t("card.back"),"edge",()=>o.playback.seek(e.branch,e.index),"step-back")}
    </div>
    ${mt(o,"card.close",()=>r.endReplay(!1))}`}var ht=({why:r,invariant:t})=>r.startsWith(t)&&r.slice(t.length).replace(/^[.。]?\s*/,"")||r,p=(r,t,e,o)=>f([o&&w(o),r],e,{look:o?`${t} with-icon`:t}),T=(r,t)=>()=>r.panels.show(t,{focus:!0}),mt=(r,t,e)=>c`
  <div class="card-end">
    ${p(r.t(t),"plain",e)}${p(r.t("card.share"),"plain",T(r,"share"))}
  </div>`;function kt(r,t){let{state:e}=t,{clients:o,note:s,cursor:n}=r.run.frame,i=o.flatMap(({name:d,last:l})=>l?.outcome?r.t("card.told",{name:d,text:l.text,outcome:l.outcome}):[]).slice(0,yt).join(" "),a=(e||S(r))&&s?.index===n.index&&!r.run.isModified&&r.words(s);return c`
    <dt>${r.t("card.happened")}</dt>
    <dd>
      ${a||ht(t)}${i&&c`<small>${i}</small>`}
      ${e&&g(r.t("card.state"),c`<small>${e}</small>`)}
    </dd>`}function gt(r,{rule:t,prevention:e,formulas:o}){if(t)return c`
      <dt>${r.t("card.ruleOff")}</dt>
      <dd class="card-rule">
        <span class="card-switch" aria-hidden="true"></span>
        <div>${t.text}<small>${e&&vt(r,e)}</small></div>
      </dd>`;let{hasSource:s}=r.run,n=s&&rt(r.run).length>0,i=o.map(({filled:d,meaning:l})=>c`<p><b>${d}</b>${r.t("page.colon")}${l}</p>`),a=s?"card.allOnText":S(r)?"card.allOnModule":"card.allOn";return c`
    <dt>${r.t(n?"card.noSingleRule":"card.noRule")}</dt>
    <dd>${i.length>0?i:r.t(a)}</dd>`}function vt(r,{from:t,at:e}){return e!==null?r.t("card.wouldApply",{index:e}):r.t(t===0?"card.fromStart":"card.atCrash",{index:t+1})}function xt(r,t){let{app:e}=r,{id:o,rule:s,prevention:n,formulas:i}=t,a=()=>e.panels.show("explore",{without:s?.id??"",start:!0}),d=()=>c`
    <div class="card-pair">
      ${p(e.t("card.code"),"edge",()=>e.panels.show("code",{at:"invariant"}))}
      ${p(e.t("card.protocol"),"edge",T(e,"protocol"))}
    </div>`;return c`
    <div class="card-actions">
      ${st(e,o)}
      ${s&&n&&p(e.t("card.replay"),"edge",()=>r.replayWithRule(t,n),"restart")}
      ${i.length>0&&p(e.t("card.settings"),"edge",T(e,"settings"),"timer")}
      ${p(e.t("card.shortest"),"edge",a,"search")}
      ${e.run.hasSource&&d()}
    </div>`}var Ot=["inspector","settings","scenario"],R=class{#t="";#o="";#e=null;constructor(t,e){this.host=t,this.app=e,t.setAttribute("role","region");let o=()=>this.#n();e.on(["change","play","language"],o),e.on("refresh",({kind:s})=>{s==="play"&&this.#s&&e.playback.pause()}),e.on("open",()=>{this.#e=null,this.#t="",this.#o&&="outdated"}),b().then(o,o)}dismiss(t){let{app:e}=this;this.#t=this.#r,this.#n(),e.emit("dismiss"),t&&!e.run.isAtManualEnd&&!e.run.endedAfter&&e.playback.play()}replayWithRule(t,{rule:e,from:o}){let{app:s}=this,{branch:n,index:i,nowMs:a}=s.run.frame.cursor;s.guard(()=>{s.run.playground.replayWith(e,o),s.undo.push({branch:n,index:i},s.run.isModified),s.run.markModified(),s.playback.jump();let d={index:i+1,nowMs:a},{playground:l,frame:m}=s.run;this.#e={playground:l,branch:m.cursor.branch,until:d,violation:t,back:{branch:n,index:i}},s.playback.play()})}endReplay(t){this.#e=null,this.dismiss(t)}get#r(){let{branch:t,index:e}=this.app.run.frame.cursor;return`${t} ${e}`}get#s(){let[{run:t},e]=[this.app,this.#e];if(e===null||t.playground!==e.playground)return!1;let{branch:o,index:s,length:n,nowMs:i}=t.frame.cursor,{until:a}=e;return o===e.branch&&(t.byHand?s>=Math.min(a.index,n):i>=a.nowMs)}#n(){let{app:t}=this;this.#t!==this.#r&&(this.#t="");let e=t.run.frame.last.violated.length>0&&t.lesson.revealedUntil===1/0,s=t.playback.playing||this.#t||t.run.endedAfter?"":e?"violated":this.#s?"holds":"",n=s&&`${s} ${this.#r} ${t.language} ${t.run.answer?.address} ${y()}`;n!==this.#o&&(this.#o=n,this.host.hidden=s==="",s==="violated"?this.#i(nt(t)):s==="holds"&&this.#e?this.#a(this.#e):t.run.endedAfter||t.run.setHeadline(null))}#i(t){let{app:e,host:o}=this,{account:s,why:n}=t;Ot.includes(e.panels.current)&&e.panels.show("");let i=s?e.t("card.account",{account:s}):e.t("card.broken",{why:n});e.run.setHeadline({words:i,mood:"bad"}),o.className="card",o.setAttribute("aria-label",e.t("card.label")),u(lt(this,t),o)}#a(t){let{app:e,host:o}=this;e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),o.className="card kept",o.setAttribute("aria-label",e.t("card.keptLabel")),u(pt(this,t),o)}};function ft(r){let{app:t,problem:e}=r;return c`
    <form @submit=${K(()=>r.start())}>
      <header>
        <h2 id="new-run-title">${t.t("new.title")}</h2>
        ${f(w("cross"),()=>r.close(),{look:"plain square",label:t.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>${At(r)}${Mt(r)}</div>
        ${St(r)}
      </div>
      <footer>
        ${z(t.t("new.stays"))}
        <p class="problem" role="alert">${e}</p>
        <button type="submit" class="primary" aria-disabled=${e!==""}>${t.t("new.start")}</button>
      </footer>
    </form>`}function At(r){let{app:t,chosen:e}=r,{families:o,modules:s}=r.subjects,n=i=>c`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${i?.id??""} .checked=${i===e}
        aria-describedby="new-about" @change=${()=>r.choose(i)}>
      ${i?t.words(i.name):t.t("new.own")}
    </label>`;return c`
    <div class="new-kinds" role="radiogroup" aria-label=${t.t("new.protocol")}>
      ${o.map(({name:i,subjects:a})=>c`<b>${t.words(i)}</b><div>${a.map(n)}</div>`)}
      <b>${t.t("new.yours")}</b><div>${s.map(n)}${n(null)}</div>
    </div>`}function Mt(r){let{app:t}=r,e=s=>c`<b>${t.t(`new.${s}`)}</b><small>${t.t(`new.${s}About`)}</small>`,o=(s,n)=>c`<a class="new-kind" href=${n}>${e(s)}</a>`;return c`
    <div class="new-others">
      ${o("compare",r.comparison)}${o("programs",`programs.html${F()}`)}
      ${Y(e("module"),s=>r.openFile(s),{look:"new-kind"})}
    </div>`}function St(r){let{app:t,chosen:e,draft:o,subjects:s}=r,n=e?t.words(e.about):t.t(o.origin.start?"new.own.about":"new.own.present"),i=o.rulesOff.map(a=>X(a,o.descriptor)).join(t.t("page.and"));return c`
    <div class="new-fields">
      <p id="new-about">${n}</p>
      ${C(t,"nodes",ut(r,"nodes",...o.descriptor.nodes_range),r.meaning)}
      ${C(t,"clients",ut(r,"clients",0,1/0))}
      ${wt(t,"asks",o.workload,o.workloads(),a=>r.change({workload:a}))}
      ${wt(t,"network",o.network,o.networks(),a=>r.change({network:a}))}
      <label class="new-without" ?hidden=${e?.id!==s.openId||s.modules.length>0}>
        <input type="checkbox" .checked=${M(r.copiesSetup)}
          @change=${$((a,{checked:d})=>r.choose(r.chosen,d))}>
        <span>${t.t("new.copySetup")}</span>
      </label>
      <label class="new-without" ?hidden=${o.rulesOff.length===0}>
        <input type="checkbox" id="new-without" .checked=${M(o.keepsOff)}
          @change=${$((a,{checked:d})=>r.change({keepsOff:d}))}>
        <span>${t.t("new.without",{names:i})}</span>
      </label>
      ${g(t.t("new.settings",{title:o.descriptor.title}),Tt(r))}
    </div>`}var C=(r,t,e,o)=>c`
  <div class="new-field">
    <label for="new-${t}">${r.t(`new.${t}`)}</label>
    ${e}
    <small id="new-${t}-about" role="status">${o}</small>
  </div>`;function ut(r,t,e,o){let{app:s}=r,[n,i]=[`new-${t}`,r.draft[t]],a=l=>r.change({[t]:Math.max(e,Math.min(o,Math.round(l)||e))}),d=(l,m,x)=>f(m,()=>a(r.draft[t]+l),{look:"edge square",label:`${s.t(`new.${t}`)}: ${x}`,disabled:l<0?i<=e:i>=o});return c`
    <span class="new-counter">
      ${d(-1,"−",s.t("new.less"))}
      <input type="number" id=${n} inputmode="numeric" aria-describedby="${n}-about" min=${e}
        max=${o<1/0&&o} .value=${_(n,i)}
        @change=${$(l=>a(Number(l)))}>
      ${d(1,"+",s.t("new.more"))}
    </span>`}function wt(r,t,e,o,s){let n=c`
    <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${$(s)}>
      ${D(o,e)}
    </select>`;return C(r,t,n,o.find(i=>i.value===e)?.text)}function Tt(r){let{app:t,draft:e}=r,o={less:t.t("new.less"),more:t.t("new.more")},s=e.descriptor.settings.map(a=>ct(o,e.descriptor,a,{id:`new-setting-${a.id}`,value:e.settings[a.id]??"",commit:d=>r.change({settings:{...r.draft.settings,[a.id]:d}})})),n={label:t.t("new.seed"),text:t.t("new.seedAbout")},i=a=>r.change({seed:a});return c`
    <div class="panel settings">
      ${s}
      ${at({id:"new-seed",...n,value:e.seed,commit:i},t.t("new.seedOther"))}
    </div>`}var Rt={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},E="by-hand",h=class r{constructor(t,e,o){let s=o.about();this.app=t,this.origin=e,this.translator=o.translator,this.descriptor=o.descriptor(),this.about=s,this.nodes=s.nodes,this.clients=s.clients,this.seed=s.seed,this.defaultWorkload=o.setup().workload,this.workload=this.defaultWorkload,this.network=s.pace===E?E:s.network,this.settings=Object.fromEntries(s.settings.map(({id:n,value:i})=>[n,i])),this.rulesOff=e.template?[]:s.rulesOff,this.keepsOff=!0}static async load(t,e,o){let s=o&&await L(o),n=s||await k(()=>t.run.playground.newRun(O(e))),i=s?{...e,template:s}:e;return $t(t,n,a=>new r(t,i,a))}async meaning(){let t=await $t(this.app,await this.text(),s=>s.formulas()),e=new Set(t.flatMap(({quorums:s})=>s.map(({size:n})=>n))),[o]=e;return e.size===1&&2*o>this.nodes&&o<=this.nodes?this.app.t("new.majority",{size:o,spare:this.nodes-o}):t.map(({meaning:s})=>Ct(s)).join(" ")}workloads(){let{app:t,about:e}=this,o=new Map(e.workloads.map(({id:s,text:n})=>[s,n]));return ot(t,e).map(({value:s,words:n})=>({value:s,words:s===""?t.t("new.askByHand"):n,text:o.get(s)??t.t("new.askByHandText")}))}networks(){let{app:t,about:e}=this,o=Object.entries(Rt);return[...(o.some(([,n])=>n===e.network)?[]:[e.network]).map(n=>({value:n,words:e.networkText,text:t.t("new.network.own")})),...o.map(([n,i])=>({value:i,words:t.t(`new.network.${n}`),text:t.t(`new.network.${n}.text`)})),{value:E,words:t.t("new.network.hand"),text:t.t("new.network.hand.text")}]}text(){let{app:t,origin:e,nodes:o,clients:s,seed:n,network:i}=this,a=t.t("new.name",{title:this.descriptor.title,count:o}),d={[t.language==="zh"?"title.zh":"title"]:a},[l,m]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]],x=e.template&&this.workload===this.defaultWorkload?[]:this.workload,bt=O({...e,...d,nodes:o,clients:s,seed:n,network:i,workload:x,settings:l,rulesOff:m});return k(()=>t.run.playground.newRun(bt))}};async function $t(r,t,e){let o=await k(()=>r.engine.Playground.fromText(t));try{return await Q(r,o,o.about().protocol),e(o)}finally{o.free()}}function Ct(r){return r.slice(0,1).toUpperCase()+r.slice(1)+(/[.!?。]$/.test(r)?"":".")}var v=class r{#t;#o;#e;static async load(t){let[e,o]=await Promise.all([W(),N(),b()]);return new r(t,e,o)}constructor(t,{families:e,own:o},s){this.app=t,this.families=e,this.modules=Et(t),this.#t=o,this.#o=s,this.#e=[...e.flatMap(n=>n.subjects),...this.modules],this.openId=V(t.run,this.#e)}find(t){return this.#e.find(e=>e.id===(t??this.openId))??null}async draftOf(t,e){let{app:o}=this,{about:s,playground:n}=o.run;if(!t){let{protocol:d,subject:l}=this.#t;return s.protocol===d?new h(o,{protocol:d},n):h.load(o,{protocol:d,start:l})}let i={protocol:t.protocol,start:j(t)};if(e||this.modules.includes(t))return new h(o,i,n);let a=this.#o.find(d=>d.subject===t.id&&P(d.id));return h.load(o,i,a?.id)}};function Et({run:r}){let t=G(r.recoveryText),e=n=>({en:n,zh:n}),[o,s]=[U(t),r.descriptor.source].map(e);return t?[{id:t,protocol:r.about.protocol,name:o,about:s}]:[]}var H=null;async function Ht(r,t,e){Z();let o=await v.load(r),s=o.find(e),n=await o.draftOf(s,!1);H?.close(),H=new I(r,{subjects:o,chosen:s,draft:n},t),await H.show()}var I=class{copiesSetup=!1;meaning="";problem="";#t=et({class:"new-run","aria-labelledby":"new-run-title"});#o=0;#e;constructor(t,{subjects:e,chosen:o,draft:s},n){this.app=t,this.subjects=e,this.chosen=o,this.draft=s,this.onError=n,this.comparison=it(t),this.#t.addEventListener("close",t.playback.hold()),this.#t.addEventListener("click",i=>i.target===this.#t&&this.close())}async show(){await this.change(),this.#t.showModal();let t=tt(this.app).enter("new-run",()=>this.close());this.#t.addEventListener("close",t),this.#t.querySelector(".new-kinds :checked")?.focus()}close(){this.#t.close()}async change(t){Object.assign(this.draft,t);let e=++this.#o;try{let o=await this.draft.meaning();if(e!==this.#o)return;[this.meaning,this.problem]=[o,""]}catch(o){if(e!==this.#o)return;if(!A(o))return this.close(),this.app.fail(o);[this.meaning,this.problem]=["",(this.draft.translator??this.app).translated(B(o))]}u(ft(this),this.#t)}choose(t,e=!1){[this.chosen,this.copiesSetup]=[t,e],this.#e=this.subjects.draftOf(t,e).then(async o=>{t!==this.chosen||e!==this.copiesSetup||(this.draft=o,await this.change())},o=>{this.close(),this.app.reportError(o)})}async start(){let{app:t}=this;if(await this.#e,!(this.problem||!this.#t.open)){t.playback.pause(),this.close();try{await t.run.openText(await this.draft.text())&&!this.chosen&&t.panels.show("protocol")}catch(e){A(e)?this.onError(e):t.fail(e)}}}openFile(t){this.close(),this.app.emit("file",t)}};J(dt,()=>$build.load("zh.forms"));q("pages/main/forms.css");export{R as ViolationCard,Ht as openNewRun};
