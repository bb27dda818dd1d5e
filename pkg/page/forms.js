import{a as ye,c as ke,d as xe}from"./shared-forms-overlays.js";import{a as ge,b as X,d as ve,h as pe,j as Oe}from"./shared-forms-panels.js";import{a as be}from"./shared-forms-overlays-panels.js";import"./shared-compare-forms-panels.js";import{a as $e}from"./shared-compare-forms-modules-overlays.js";import{b as he,c as me,d as fe}from"./shared-compare-editor-forms-modules-overlays.js";import{b as re}from"./shared-compare-course-editor-forms-overlays.js";import{b as ue,c as we}from"./shared-compare-course-editor-explore-forms-modules-overlays-panels-share-why.js";import{a as m,f as U,h as I,j,l as ae,n as q,o as ie,q as _,r as le,u as B,v as de,x as ce}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import{d as oe}from"./shared-caption-details-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-why.js";import"./main.js";import{E as ee,H as te,U as ne,X as G,lb as se,s as Y,v as V,x as Z,y as K}from"./shared.js";var Ae={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.module":"Your own library","new.moduleAbout":"as a .wasm file","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the scenario that this run starts from.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.copySetup":"Start empty, with the open run’s settings and rules","new.without":"Leave these rules off: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.allOnModule":"The module’s own code lets it happen, given the events of this run.","card.wouldApply":"It would have applied at step {index}.","card.fromStart":"With this rule on from the start, the run keeps the invariant.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var We=["inspector","settings","scenario"],He=2;function Re(n,e){let a="",s="",o=null;n.setAttribute("role","region");let i=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,g=()=>{if(o===null||e.run.playground!==o.playground)return!1;let{branch:r,index:u,length:w,nowMs:f}=e.run.frame.cursor,{until:b}=o;return r===o.branch&&(e.run.byHand?u>=Math.min(b.index,w):f>=b.nowMs)};function v(){a!==i()&&(a="");let r=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,u=e.playback.playing||a?"":r?"violated":g()?"holds":"",w=u&&`${u} ${i()} ${e.language}`;w!==s&&(s=w,n.hidden=u==="",u==="violated"?k(ve(e)):u==="holds"&&o?A(o):e.run.setHeadline(null))}function x(r){a=i(),v(),r&&!e.run.isAtManualEnd&&e.playback.play()}let y=(r,u,w,f)=>q([f&&j(f),e.t(r)],w,{look:f?`${u} with-icon`:u}),p=r=>()=>e.panels.show(r,{focus:!0});function k(r){let{invariant:u,why:w,state:f,rule:b,prevention:h,formulas:M}=r;We.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:w}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let O=e.run.frame.clients.flatMap(({name:N,last:S})=>S?.outcome?e.t("card.told",{name:N,text:S.text,outcome:S.outcome}):[]).slice(0,He).join(" "),{note:L}=e.run.frame,P=(f||X(e))&&L?.index===e.run.frame.cursor.index&&!e.run.isModified&&e.words(L)||f&&w.startsWith(u)&&w.slice(u.length).replace(/^[.。]?\s*/,"")||w,z=h&&(h.at===null?e.t(h.from===0?"card.fromStart":"card.atCrash",{index:h.from+1}):e.t("card.wouldApply",{index:h.at})),H=M.map(({filled:N,meaning:S})=>m`<p><b>${N}</b>${e.t("page.colon")}${S}</p>`),R=b?m`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${b.text}<small>${z}</small></div>
          </dd>`:m`<dd>${H.length>0?H:e.t(e.run.hasSource?"card.allOnText":X(e)?"card.allOnModule":"card.allOn")}</dd>`,F=m`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${u}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${P}${O&&m`<small>${O}</small>`}
          ${f&&_(e.t("card.state"),m`<small>${f}</small>`)}
        </dd>
        <dt>${e.t(b?"card.ruleOff":"card.noRule")}</dt>${R}
      </dl>
      <div class="card-actions">
        ${ge(e,r.id)}
        ${b&&h&&y("card.replay","edge",()=>d(r,h),"restart")}
        ${H.length>0&&y("card.settings","edge",p("settings"),"timer")}
        ${y("card.shortest","edge",()=>e.panels.show("explore",{without:b?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&m`<div class="card-pair">
            ${y("card.code","edge",()=>e.panels.show("code",{at:"invariant"}))}
            ${y("card.protocol","edge",p("protocol"))}
          </div>`}
      </div>
      <div class="card-end">
        ${y("card.goOn","plain",()=>x(!0))}${y("card.share","plain",p("share"))}
      </div>`;I(F,n)}function A({violation:{invariant:r,why:u,rule:w,prevention:f},back:b}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let h=O=>()=>{o=null,x(O)},M=m`
      ${e.lesson.id&&m`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${j("check",18)}${r}</dd>
        <dt>${e.t("card.before")}</dt><dd>${u}</dd>
        <dt>${e.t("card.ruleOn",{index:(f?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${w?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${y("card.goOnKept","primary",h(!0),"play")}
        ${y("card.back","edge",()=>e.playback.seek(b.branch,b.index),"step-back")}
      </div>
      <div class="card-end">
        ${y("card.close","plain",h(!1))}${y("card.share","plain",p("share"))}
      </div>`;I(M,n)}function d(r,{rule:u,from:w}){let{branch:f,index:b,nowMs:h}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(u,w),e.undo.push(()=>e.playback.seek(f,b),e.run.isModified),e.run.markModified(),e.playback.jump();let M={index:b+1,nowMs:h},{playground:O,frame:L}=e.run;o={playground:O,branch:L.cursor.branch,until:M,violation:r,back:{branch:f,index:b}},e.playback.play()})}e.on(["change","play","language"],v),e.on("refresh",({kind:r})=>{r==="play"&&g()&&e.playback.pause()}),e.on("open",()=>{o=null,a="",s&&="outdated"}),Y().then(v,v)}var Ie={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},J="by-hand",E=class n{constructor(e,a,s){let o=s.about();this.app=e,this.origin=a,this.translator=s.translator,this.sheet=s.sheet(),this.about=o,this.nodes=o.nodes,this.clients=o.clients,this.seed=o.seed,this.defaultWorkload=s.setup().workload,this.workload=this.defaultWorkload,this.network=o.pace===J?J:o.network,this.settings=Object.fromEntries(o.settings.map(({id:i,value:g})=>[i,g])),this.rulesOff=a.template?[]:o.rulesOff,this.keepsOff=!0}static async load(e,a,s){let o=s&&await Z(s),i=o||e.run.playground.newRun(K(a)),g=o?{...a,template:o}:a;return Me(e,i,v=>new n(e,g,v))}async meaning(){let e=await Me(this.app,await this.text(),o=>o.formulas()),a=new Set(e.flatMap(({quorums:o})=>o.map(({size:i})=>i))),[s]=a;return a.size===1&&2*s>this.nodes&&s<=this.nodes?this.app.t("new.majority",{size:s,spare:this.nodes-s}):e.map(({meaning:o})=>je(o)).join(" ")}workloads(){let{app:e,about:a}=this,s=new Map(a.workloads.map(({id:o,text:i})=>[o,i]));return be(e,a).map(({value:o,words:i})=>({value:o,words:o===""?e.t("new.askByHand"):i,text:s.get(o)??e.t("new.askByHandText")}))}networks(){let{app:e,about:a}=this,s=Object.entries(Ie);return[...(s.some(([,i])=>i===a.network)?[]:[a.network]).map(i=>({value:i,words:e.say(i),text:e.t("new.network.own")})),...s.map(([i,g])=>({value:g,words:e.t(`new.network.${i}`),text:e.t(`new.network.${i}.text`)})),{value:J,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,origin:a,nodes:s,clients:o,seed:i,network:g}=this,v=e.t("new.name",{title:this.sheet.title,count:s}),x={[e.language==="zh"?"title.zh":"title"]:v},[y,p]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]],k=a.template&&this.workload===this.defaultWorkload?[]:this.workload,A=K({...a,...x,nodes:s,clients:o,seed:i,network:g,workload:k,settings:y,rulesOff:p});return V(()=>e.run.playground.newRun(A))}};async function Me(n,e,a){let s=await V(()=>n.engine.Playground.fromText(e));try{return await te(n,s,s.about().protocol),a(s)}finally{s.free()}}function je(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var Se=null;async function qe(n,e,a){re();let[{families:s,own:o},i]=await Promise.all([me(),he(),Y()]),g=xe(n),v={less:n.t("new.less"),more:n.t("new.more")},x=Be(n),y=[...s.flatMap(t=>t.subjects),...x],p=ke(n.run,y),k=y.find(({id:t})=>t===(a??p))??null,A=!1,d=await M(k);Se?.close();let r=Se=$e({class:"new-run","aria-labelledby":"new-run-title"});r.addEventListener("close",n.playback.hold()),r.addEventListener("click",t=>t.target===r&&r.close());let u="",w="",f=0,b;async function h(t){Object.assign(d,t);let l=++f;try{let c=await d.meaning();if(l!==f)return;[u,w]=[c,""]}catch(c){if(l!==f)return;if(!G(c))return r.close(),n.fail(c);[u,w]=["",(d.translator??n).say(c.message)]}I(Ce(),r)}async function M(t){let{about:l,playground:c}=n.run;if(!t){let{protocol:$,subject:C}=o;return l.protocol===$?new E(n,{protocol:$},c):E.load(n,{protocol:$,start:C})}let T={protocol:t.protocol,start:fe(t)};return A||x.includes(t)?new E(n,T,c):E.load(n,T,i.find($=>$.subject===t.id&&ye($.id))?.id)}function O(t,l=!1){[k,A]=[t,l],b=M(t).then(async c=>{t!==k||l!==A||(d=c,await h())},c=>{r.close(),n.reportError(c)})}async function L(){if(await b,!(w||!r.open)){n.playback.pause(),r.close();try{await n.run.openText(await d.text())&&!k&&n.panels.show("protocol")}catch(t){G(t)?e(t):n.fail(t)}}}let D=(t,l,c)=>m`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${l}
      <small id="new-${t}-about" role="status">${c}</small>
    </div>`;function P(t,l,c,T){let $=`new-${t}`,C=W=>h({[t]:Math.max(l,Math.min(c,Math.round(W)||l))}),Q=(W,Le,Ne)=>q(Le,()=>C(d[t]+W),{look:"edge square",label:`${n.t(`new.${t}`)}: ${Ne}`,disabled:W<0?d[t]<=l:d[t]>=c}),Ee=m`
      <span class="new-counter">
        ${Q(-1,"−",v.less)}
        <input type="number" id=${$} inputmode="numeric" aria-describedby="${$}-about" min=${l}
          max=${c<1/0&&c} .value=${ce($,d[t])}
          @change=${B(W=>C(Number(W)))}>
        ${Q(1,"+",v.more)}
      </span>`;return D(t,Ee,T)}function z(t,l,c,T){let $=m`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${B(T)}>
        ${le(c,l)}
      </select>`;return D(t,$,c.find(C=>C.value===l)?.text)}function H(){let{sheet:t,seed:l}=d,c=t.settings.map($=>Oe(v,t,$,{id:`new-setting-${$.id}`,value:d.settings[$.id]??"",commit:C=>h({settings:{...d.settings,[$.id]:C}})})),T={label:n.t("new.seed"),text:n.t("new.seedAbout")};return m`
      <div class="panel settings">
        ${c}
        ${pe({id:"new-seed",...T,value:l,commit:$=>h({seed:$})},n.t("new.seedOther"))}
      </div>`}let R=t=>m`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===k}
        aria-describedby="new-about" @change=${()=>O(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,F=()=>k?n.words(k.about):n.t(d.origin.start?"new.own.about":"new.own.present"),N=t=>m`<b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small>`,S=(t,l)=>m`<a class="new-kind" href=${l}>${N(t)}</a>`;function Te(t){r.close(),n.emit("file",t)}let Ce=()=>m`
    <form @submit=${de(L)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${q(j("cross"),()=>r.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${s.map(({name:t,subjects:l})=>m`<b>${n.words(t)}</b><div>${l.map(R)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${x.map(R)}${R(null)}</div>
          </div>
          <div class="new-others">
            ${S("compare",g)}${S("programs",`programs.html${ne()}`)}
            ${ie(N("module"),Te,{look:"new-kind"})}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${F()}</p>
          ${P("nodes",d.sheet.nodes_range[0],d.sheet.nodes_range[1],u)}
          ${P("clients",0,1/0)}
          ${z("asks",d.workload,d.workloads(),t=>h({workload:t}))}
          ${z("network",d.network,d.networks(),t=>h({network:t}))}
          <label class="new-without" ?hidden=${k?.id!==p||x.length>0}>
            <input type="checkbox" .checked=${U(A)}
              @change=${B((t,{checked:l})=>O(k,l))}>
            <span>${n.t("new.copySetup")}</span>
          </label>
          <label class="new-without" ?hidden=${d.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${U(d.keepsOff)}
              @change=${B((t,{checked:l})=>h({keepsOff:l}))}>
            <span>${n.t("new.without",{names:d.rulesOff.map(t=>se(t,d.sheet)).join(n.t("page.and"))})}</span>
          </label>
          ${_(n.t("new.settings",{title:d.sheet.title}),H())}
        </div>
      </div>
      <footer>
        ${ae(n.t("new.stays"))}
        <p class="problem" role="alert">${w}</p>
        <button type="submit" class="primary" aria-disabled=${w!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`;await h(),r.showModal(),r.querySelector(".new-kinds :checked")?.focus()}function Be({run:n}){let e=ue(n.recoveryText),a=i=>({en:i,zh:i}),[s,o]=[we(e),n.sheet.source].map(a);return e?[{id:e,protocol:n.about.protocol,name:s,about:o}]:[]}ee(Ae,()=>import("./zh.forms.js"));oe("pages/main/forms.css");export{Re as createCard,qe as openNewRun};
