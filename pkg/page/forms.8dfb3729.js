import{$build}from"./main.js";import{a as Tt}from"./shared.bdd8a52c.js";import{a as Mt,c as Z,e as St,i as Ct,k as Ht}from"./shared.24ef0064.js";import{a as At}from"./shared.2487b4fb.js";import{a as Ot}from"./shared.2d2ff695.js";import{a as xt}from"./shared-first-gallery-forms-modules-overlays.d5b7d1f7.js";import{c as vt}from"./shared-first-gallery-forms-open-by-kind-overlays-why.932c0919.js";import{a as dt,c as ct}from"./shared-ending-failures-first-gallery-forms-overlays.82c450a3.js";import{c as kt}from"./shared-course-editor-first-gallery-forms-overlays.fa05ee09.js";import{b as pt,c as $t}from"./shared.88824327.js";import{a as m,f as Q,h as W,j as I,l as mt,n as q,o as ut,q as D,r as wt,u as j,v as ht,w as ft}from"./shared-course-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.7d56c2fa.js";import"./shared-course-designs-panel-editor-ending-explore-failures-first-gallery-forms-modules-open-by-kind-overlays-panels-scenario-share-sql-panel-steps-why.0c124f79.js";import{B as rt,E as X,G as nt,H as st,Tc as yt,Vc as gt,X as it,Z as at,_ as J,aa as lt,eb as bt,u as Y,w as U,x as _,z as ot}from"./main.js";var Lt={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.module":"Your own library","new.moduleAbout":"as a .wasm file","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the scenario that this run starts from.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.copySetup":"Start empty, with the open run’s settings and rules","new.without":"Leave these rules off: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.account":"{account}.","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.noSingleRule":"No single rule was found that prevents it","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"The protocol ran as written. It does not guarantee this under the faults and timing of this run.","card.allOnModule":"The module’s own code lets it happen, given the events of this run.","card.wouldApply":"It would have applied at step {index}.","card.fromStart":"With this rule on from the start, the run keeps the invariant.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.answer":"Read the answer: {question}","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var jt=["inspector","settings","scenario"],Bt=2,Nt=({why:e,invariant:t})=>e.startsWith(t)&&e.slice(t.length).replace(/^[.。]?\s*/,"")||e;function Pt(e,t){let a="",s="",r=null;e.setAttribute("role","region");let l=()=>`${t.run.frame.cursor.branch} ${t.run.frame.cursor.index}`,k=()=>{if(r===null||t.run.playground!==r.playground)return!1;let{branch:n,index:$,length:u,nowMs:w}=t.run.frame.cursor,{until:b}=r;return n===r.branch&&(t.run.byHand?$>=Math.min(b.index,u):w>=b.nowMs)};function v(){a!==l()&&(a="");let n=t.run.frame.last.violated.length>0&&t.lesson.revealedUntil===1/0,u=t.playback.playing||a||t.run.endedAfter?"":n?"violated":k()?"holds":"",w=u&&`${u} ${l()} ${t.language} ${t.run.answer?.address} ${U()}`;w!==s&&(s=w,e.hidden=u==="",u==="violated"?g(St(t)):u==="holds"&&r?A(r):t.run.endedAfter||t.run.setHeadline(null))}function x(n){a=l(),v(),t.emit("dismiss"),n&&!t.run.isAtManualEnd&&!t.run.endedAfter&&t.playback.play()}let p=(n,$,u,w)=>q([w&&I(w),t.t(n)],u,{look:w?`${$} with-icon`:$}),O=n=>()=>t.panels.show(n,{focus:!0});function g(n){let{invariant:$,why:u,state:w,account:b,rule:h,prevention:y,formulas:M}=n;jt.includes(t.panels.current)&&t.panels.show(""),t.run.setHeadline({words:b?t.t("card.account",{account:b}):t.t("card.broken",{why:u}),mood:"bad"}),e.className="card",e.setAttribute("aria-label",t.t("card.label"));let L=t.run.frame.clients.flatMap(({name:o,last:i})=>i?.outcome?t.t("card.told",{name:o,text:i.text,outcome:i.outcome}):[]).slice(0,Bt).join(" "),{note:R}=t.run.frame,B=(w||Z(t))&&R?.index===t.run.frame.cursor.index&&!t.run.isModified&&t.words(R)||Nt(n),V=y&&(y.at===null?t.t(y.from===0?"card.fromStart":"card.atCrash",{index:y.from+1}):t.t("card.wouldApply",{index:y.at})),C=M.map(({filled:o,meaning:i})=>m`<p><b>${o}</b>${t.t("page.colon")}${i}</p>`),K=t.run.hasSource&&At(t.run).length>0,P=h?"card.ruleOff":K?"card.noSingleRule":"card.noRule",z=h?m`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${h.text}<small>${V}</small></div>
          </dd>`:m`<dd>${C.length>0?C:t.t(t.run.hasSource?"card.allOnText":Z(t)?"card.allOnModule":"card.allOn")}</dd>`,E=t.run.isModified?null:t.run.answer,G=m`
      <dl>
        <dt>${t.t("card.invariant")}</dt><dd class="quote">${$}</dd>
        <dt>${t.t("card.happened")}</dt>
        <dd>
          ${B}${L&&m`<small>${L}</small>`}
          ${w&&D(t.t("card.state"),m`<small>${w}</small>`)}
        </dd>
        ${(h||U())&&m`<dt>${t.t(P)}</dt>${z}`}
      </dl>
      <div class="card-actions">
        ${Mt(t,n.id)}
        ${h&&y&&p("card.replay","edge",()=>d(n,y),"restart")}
        ${C.length>0&&p("card.settings","edge",O("settings"),"timer")}
        ${p("card.shortest","edge",()=>t.panels.show("explore",{without:h?.id??"",start:!0}),"search")}
        ${t.run.hasSource&&m`<div class="card-pair">
            ${p("card.code","edge",()=>t.panels.show("code",{at:"invariant"}))}
            ${p("card.protocol","edge",O("protocol"))}
          </div>`}
      </div>
      ${E?.address&&m`<a class="card-answer" href=${E.address}>${t.t("card.answer",E)}</a>`}
      <div class="card-end">
        ${p("card.goOn","plain",()=>x(!0))}${p("card.share","plain",O("share"))}
      </div>`;W(G,e)}function A({violation:{invariant:n,why:$,rule:u,prevention:w},back:b}){t.run.setHeadline({words:t.t("card.kept"),mood:"ok"}),e.className="card kept",e.setAttribute("aria-label",t.t("card.keptLabel"));let h=M=>()=>{r=null,x(M)},y=m`
      ${t.lesson.id&&m`<p><b>${t.t("card.kept")}</b></p>`}
      <dl>
        <dt>${t.t("card.invariant")}</dt><dd class="quote">${I("check",18)}${n}</dd>
        <dt>${t.t("card.before")}</dt><dd>${Nt({why:$,invariant:n})}</dd>
        <dt>${t.t("card.ruleOn",{index:(w?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${u?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${p("card.goOnKept","primary",h(!0),"play")}
        ${p("card.back","edge",()=>t.playback.seek(b.branch,b.index),"step-back")}
      </div>
      <div class="card-end">
        ${p("card.close","plain",h(!1))}${p("card.share","plain",O("share"))}
      </div>`;W(y,e)}function d(n,{rule:$,from:u}){let{branch:w,index:b,nowMs:h}=t.run.frame.cursor;t.guard(()=>{t.run.playground.replayWith($,u),t.undo.push({branch:w,index:b},t.run.isModified),t.run.markModified(),t.playback.jump();let y={index:b+1,nowMs:h},{playground:M,frame:L}=t.run;r={playground:M,branch:L.cursor.branch,until:y,violation:n,back:{branch:w,index:b}},t.playback.play()})}t.on(["change","play","language"],v),t.on("refresh",({kind:n})=>{n==="play"&&k()&&t.playback.pause()}),t.on("open",()=>{r=null,a="",s&&="outdated"}),Y().then(v,v)}var zt={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},tt="by-hand",H=class e{constructor(t,a,s){let r=s.about();this.app=t,this.origin=a,this.translator=s.translator,this.sheet=s.sheet(),this.about=r,this.nodes=r.nodes,this.clients=r.clients,this.seed=r.seed,this.defaultWorkload=s.setup().workload,this.workload=this.defaultWorkload,this.network=r.pace===tt?tt:r.network,this.settings=Object.fromEntries(r.settings.map(({id:l,value:k})=>[l,k])),this.rulesOff=a.template?[]:r.rulesOff,this.keepsOff=!0}static async load(t,a,s){let r=s&&await ot(s),l=r||await _(()=>t.run.playground.newRun(X(a))),k=r?{...a,template:r}:a;return Rt(t,l,v=>new e(t,k,v))}async meaning(){let t=await Rt(this.app,await this.text(),r=>r.formulas()),a=new Set(t.flatMap(({quorums:r})=>r.map(({size:l})=>l))),[s]=a;return a.size===1&&2*s>this.nodes&&s<=this.nodes?this.app.t("new.majority",{size:s,spare:this.nodes-s}):t.map(({meaning:r})=>Yt(r)).join(" ")}workloads(){let{app:t,about:a}=this,s=new Map(a.workloads.map(({id:r,text:l})=>[r,l]));return Ot(t,a).map(({value:r,words:l})=>({value:r,words:r===""?t.t("new.askByHand"):l,text:s.get(r)??t.t("new.askByHandText")}))}networks(){let{app:t,about:a}=this,s=Object.entries(zt);return[...(s.some(([,l])=>l===a.network)?[]:[a.network]).map(l=>({value:l,words:a.networkText,text:t.t("new.network.own")})),...s.map(([l,k])=>({value:k,words:t.t(`new.network.${l}`),text:t.t(`new.network.${l}.text`)})),{value:tt,words:t.t("new.network.hand"),text:t.t("new.network.hand.text")}]}text(){let{app:t,origin:a,nodes:s,clients:r,seed:l,network:k}=this,v=t.t("new.name",{title:this.sheet.title,count:s}),x={[t.language==="zh"?"title.zh":"title"]:v},[p,O]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]],g=a.template&&this.workload===this.defaultWorkload?[]:this.workload,A=X({...a,...x,nodes:s,clients:r,seed:l,network:k,workload:g,settings:p,rulesOff:O});return _(()=>t.run.playground.newRun(A))}};async function Rt(e,t,a){let s=await _(()=>e.engine.Playground.fromText(t));try{return await gt(e,s,s.about().protocol),a(s)}finally{s.free()}}function Yt(e){return e.slice(0,1).toUpperCase()+e.slice(1)+(/[.!?。]$/.test(e)?"":".")}var Et=null;async function _t(e,t,a){kt();let[{families:s,own:r},l]=await Promise.all([nt(),rt(),Y()]),k=Tt(e),v={less:e.t("new.less"),more:e.t("new.more")},x=Dt(e),p=[...s.flatMap(o=>o.subjects),...x],O=ct(e.run,p),g=p.find(({id:o})=>o===(a??O))??null,A=!1,d=await y(g);Et?.close();let n=Et=xt({class:"new-run","aria-labelledby":"new-run-title"});n.addEventListener("close",e.playback.hold()),n.addEventListener("click",o=>o.target===n&&n.close());let $="",u="",w=0,b;async function h(o){Object.assign(d,o);let i=++w;try{let c=await d.meaning();if(i!==w)return;[$,u]=[c,""]}catch(c){if(i!==w)return;if(!J(c))return n.close(),e.fail(c);[$,u]=["",(d.translator??e).translated(lt(c))]}W(G(),n)}async function y(o){let{about:i,playground:c}=e.run;if(!o){let{protocol:f,subject:T}=r;return i.protocol===f?new H(e,{protocol:f},c):H.load(e,{protocol:f,start:T})}let S={protocol:o.protocol,start:st(o)};return A||x.includes(o)?new H(e,S,c):H.load(e,S,l.find(f=>f.subject===o.id&&dt(f.id))?.id)}function M(o,i=!1){[g,A]=[o,i],b=y(o).then(async c=>{o!==g||i!==A||(d=c,await h())},c=>{n.close(),e.reportError(c)})}async function L(){if(await b,!(u||!n.open)){e.playback.pause(),n.close();try{await e.run.openText(await d.text())&&!g&&e.panels.show("protocol")}catch(o){J(o)?t(o):e.fail(o)}}}let R=(o,i,c)=>m`
    <div class="new-field">
      <label for="new-${o}">${e.t(`new.${o}`)}</label>
      ${i}
      <small id="new-${o}-about" role="status">${c}</small>
    </div>`;function F(o,i,c,S){let f=`new-${o}`,T=N=>h({[o]:Math.max(i,Math.min(c,Math.round(N)||i))}),et=(N,It,qt)=>q(It,()=>T(d[o]+N),{look:"edge square",label:`${e.t(`new.${o}`)}: ${qt}`,disabled:N<0?d[o]<=i:d[o]>=c}),Wt=m`
      <span class="new-counter">
        ${et(-1,"−",v.less)}
        <input type="number" id=${f} inputmode="numeric" aria-describedby="${f}-about" min=${i}
          max=${c<1/0&&c} .value=${ft(f,d[o])}
          @change=${j(N=>T(Number(N)))}>
        ${et(1,"+",v.more)}
      </span>`;return R(o,Wt,S)}function B(o,i,c,S){let f=m`
      <select id="new-${o}" class="edge" aria-describedby="new-${o}-about" @change=${j(S)}>
        ${wt(c,i)}
      </select>`;return R(o,f,c.find(T=>T.value===i)?.text)}function V(){let{sheet:o,seed:i}=d,c=o.settings.map(f=>Ht(v,o,f,{id:`new-setting-${f.id}`,value:d.settings[f.id]??"",commit:T=>h({settings:{...d.settings,[f.id]:T}})})),S={label:e.t("new.seed"),text:e.t("new.seedAbout")};return m`
      <div class="panel settings">
        ${c}
        ${Ct({id:"new-seed",...S,value:i,commit:f=>h({seed:f})},e.t("new.seedOther"))}
      </div>`}let C=o=>m`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${o?.id??""} .checked=${o===g}
        aria-describedby="new-about" @change=${()=>M(o)}>
      ${o?e.words(o.name):e.t("new.own")}
    </label>`,K=()=>g?e.words(g.about):e.t(d.origin.start?"new.own.about":"new.own.present"),P=o=>m`<b>${e.t(`new.${o}`)}</b><small>${e.t(`new.${o}About`)}</small>`,z=(o,i)=>m`<a class="new-kind" href=${i}>${P(o)}</a>`;function E(o){n.close(),e.emit("file",o)}let G=()=>m`
    <form @submit=${ht(L)}>
      <header>
        <h2 id="new-run-title">${e.t("new.title")}</h2>
        ${q(I("cross"),()=>n.close(),{look:"plain square",label:e.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${e.t("new.protocol")}>
            ${s.map(({name:o,subjects:i})=>m`<b>${e.words(o)}</b><div>${i.map(C)}</div>`)}
            <b>${e.t("new.yours")}</b><div>${x.map(C)}${C(null)}</div>
          </div>
          <div class="new-others">
            ${z("compare",k)}${z("programs",`programs.html${at()}`)}
            ${ut(P("module"),E,{look:"new-kind"})}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${K()}</p>
          ${F("nodes",d.sheet.nodes_range[0],d.sheet.nodes_range[1],$)}
          ${F("clients",0,1/0)}
          ${B("asks",d.workload,d.workloads(),o=>h({workload:o}))}
          ${B("network",d.network,d.networks(),o=>h({network:o}))}
          <label class="new-without" ?hidden=${g?.id!==O||x.length>0}>
            <input type="checkbox" .checked=${Q(A)}
              @change=${j((o,{checked:i})=>M(g,i))}>
            <span>${e.t("new.copySetup")}</span>
          </label>
          <label class="new-without" ?hidden=${d.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${Q(d.keepsOff)}
              @change=${j((o,{checked:i})=>h({keepsOff:i}))}>
            <span>${e.t("new.without",{names:d.rulesOff.map(o=>bt(o,d.sheet)).join(e.t("page.and"))})}</span>
          </label>
          ${D(e.t("new.settings",{title:d.sheet.title}),V())}
        </div>
      </div>
      <footer>
        ${mt(e.t("new.stays"))}
        <p class="problem" role="alert">${u}</p>
        <button type="submit" class="primary" aria-disabled=${u!==""}>${e.t("new.start")}</button>
      </footer>
    </form>`;await h(),n.showModal(),n.addEventListener("close",vt(e).enter("new-run",()=>n.close())),n.querySelector(".new-kinds :checked")?.focus()}function Dt({run:e}){let t=pt(e.recoveryText),a=l=>({en:l,zh:l}),[s,r]=[$t(t),e.sheet.source].map(a);return t?[{id:t,protocol:e.about.protocol,name:s,about:r}]:[]}yt(Lt,()=>$build.load("zh.forms"));it("pages/main/forms.css");export{Pt as createCard,_t as openNewRun};
