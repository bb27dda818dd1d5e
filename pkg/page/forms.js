import{a as oe,b as ae}from"./shared-forms-overlays.js";import{c as ie,g as le,i as de}from"./shared-forms-panels.js";import{a as re}from"./shared-forms-overlays-panels.js";import{a as ne,c as se}from"./shared-editor-forms-overlays.js";import{d as te}from"./shared-course-editor-explore-forms-open-overlays-panels.js";import"./main.js";import{b as U}from"./shared-compare-course-forms-overlays.js";import{a as b,f as X,h as H,j as E,l as J,n as L,p as I,q as Q,t as P,u as Z,w as ee}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share.js";import{A as V,K as F,N as z,R as K,ba as G,k as q,n as j,r as _,x as D}from"./shared.js";var ce={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"A short election in Python to start from. You change it beside the run.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave {count|rule|rules} off, as in the run that is open","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.wouldApply":"It would have applied at step {index}.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var ye=["inspector","settings","scenario"],be=2;function $e(n,e){let s="",l="",o=null;n.setAttribute("role","region");let i=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,k=()=>{if(o===null||e.run.playground!==o.playground)return!1;let{branch:c,index:h,length:m,nowMs:f}=e.run.frame.cursor,{until:y}=o;return c===o.branch&&(e.run.byHand?h>=Math.min(y.index,m):f>=y.nowMs)};function r(){s!==i()&&(s="");let c=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,h=e.playback.playing||s?"":c?"violated":k()?"holds":"",m=h&&`${h} ${i()} ${e.language}`;m!==l&&(l=m,n.hidden=h==="",h==="violated"?C(ie(e)):h==="holds"&&o?p(o):e.run.setHeadline(null))}function d(c){s=i(),r(),c&&e.playback.play()}let w=(c,h,m,f)=>L([f&&E(f),e.t(c)],m,{look:f?`${h} with-icon`:h}),v=c=>()=>e.panels.show(c,{focus:!0});function C(c){let{invariant:h,why:m,state:f,rule:y,prevention:g,formulas:A}=c;ye.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:m}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let M=e.run.frame.clients.flatMap(({name:x,last:T})=>T?.outcome?e.t("card.told",{name:x,text:T.text,outcome:T.outcome}):[]).slice(0,be).join(" "),{note:S}=e.run.frame,t=f&&!S?.isPast&&!e.run.isModified&&e.words(S)||f&&m.startsWith(h)&&m.slice(h.length).replace(/^[.。]?\s*/,"")||m,a=g&&(g.at===null?e.t("card.atCrash",{index:g.from+1}):e.t("card.wouldApply",{index:g.at})),u=A.map(({filled:x,meaning:T})=>b`<p><b>${x}</b>${e.t("page.colon")}${T}</p>`),N=y?b`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${y.text}<small>${a}</small></div>
          </dd>`:b`<dd>${u.length>0?u:e.t(e.run.hasSource?"card.allOnText":"card.allOn")}</dd>`,$=b`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${h}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${t}${M&&b`<small>${M}</small>`}
          ${f&&I(e.t("card.state"),b`<small>${f}</small>`)}
        </dd>
        <dt>${e.t(y?"card.ruleOff":"card.noRule")}</dt>${N}
      </dl>
      <div class="card-actions">
        ${y&&g&&w("card.replay","primary",()=>O(c,g),"restart")}
        ${u.length>0&&w("card.settings","primary",v("settings"),"timer")}
        ${w("card.shortest","edge",()=>e.panels.show("explore",{without:y?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&w("card.protocol","edge",v("protocol"),"command")}
      </div>
      <div class="card-end">
        ${w("card.goOn","plain",()=>d(!0))}${w("card.share","plain",v("share"))}
      </div>`;H($,n)}function p({violation:{invariant:c,why:h,rule:m,prevention:f},back:y}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let g=M=>()=>{o=null,d(M)},A=b`
      ${e.lesson.id&&b`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${E("check",18)}${c}</dd>
        <dt>${e.t("card.before")}</dt><dd>${h}</dd>
        <dt>${e.t("card.ruleOn",{index:(f?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${m?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${w("card.goOnKept","primary",g(!0),"play")}
        ${w("card.back","edge",()=>e.playback.seek(y.branch,y.index),"step-back")}
      </div>
      <div class="card-end">
        ${w("card.close","plain",g(!1))}${w("card.share","plain",v("share"))}
      </div>`;H(A,n)}function O(c,{rule:h,from:m}){let{branch:f,index:y,nowMs:g}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(h,m),e.undo.push(()=>e.playback.seek(f,y),e.run.isModified),e.run.markModified(),e.playback.jump();let A={index:y+1,nowMs:g},{playground:M,frame:S}=e.run;o={playground:M,branch:S.cursor.branch,until:A,violation:c,back:{branch:f,index:y}},e.playback.play()})}e.on(["change","play","language"],r),e.on("refresh",({kind:c})=>{c==="play"&&k()&&e.playback.pause()}),e.on("open",()=>{o=null,s=""}),q().then(r,r)}var ge={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},B="by-hand",W=class{sheet;about;start="";constructor(e){let{about:s,sheet:l}=e.run;this.app=e,this.sheet=l,this.about=s,this.protocol=s.protocol,this.nodes=s.nodes,this.clients=s.clients,this.seed=s.seed,this.workload=e.run.playground.setup().workload,this.network=s.pace===B?B:s.network,this.settings=Object.fromEntries(s.settings.map(({id:o,value:i})=>[o,i])),this.rulesOff=s.rulesOff,this.keepsOff=!0,this.present=s}async choose(e,s=""){let l=e!==this.protocol||s!==this.start;Object.assign(this,{protocol:e,start:s},l&&{settings:{}});let o=this.app.run.playground.newRun(_({protocol:e,start:s})),i=await this.#e(o,e,d=>({sheet:d.sheet(),about:d.about()}));if(e!==this.protocol||s!==this.start||(Object.assign(this,i),!l))return;let[k,r]=this.sheet.nodes_range;(s||this.nodes<k||this.nodes>r)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:d,value:w})=>[d,w])),this.rulesOff=e===this.present.protocol&&s===""?this.present.rulesOff:[],this.about.workloads.some(({id:d})=>d===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,o=>o.formulas()),s=new Set(e.flatMap(({quorums:o})=>o.map(({size:i})=>i))),[l]=s;return s.size===1&&2*l>this.nodes&&l<=this.nodes?this.app.t("new.majority",{size:l,spare:this.nodes-l}):e.map(({meaning:o})=>ke(o)).join(" ")}workloads(){let{app:e,about:s}=this,l=new Map(s.workloads.map(({id:o,text:i})=>[o,i]));return re(e,s).map(({value:o,words:i})=>({value:o,words:o===""?e.t("new.askByHand"):i,text:l.get(o)??e.t("new.askByHandText")}))}networks(){let{app:e,present:s}=this,l=Object.entries(ge);return[...(l.some(([,i])=>i===s.network)?[]:[s.network]).map(i=>({value:i,words:e.say(i),text:e.t("new.network.own")})),...l.map(([i,k])=>({value:k,words:e.t(`new.network.${i}`),text:e.t(`new.network.${i}.text`)})),{value:B,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:s,start:l,nodes:o,clients:i,seed:k,workload:r,network:d}=this,w=e.t("new.name",{title:this.sheet.title,count:o}),v={[e.language==="zh"?"title.zh":"title"]:w},[C,p]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(_({protocol:s,start:l,...v,nodes:o,clients:i,seed:k,network:d,workload:r,settings:C,rulesOff:p}))}async#e(e,s,l){let o=await j(()=>this.app.engine.Playground.fromText(e));await V(this.app,o,s);try{return l(o)}finally{o.free()}}};function ke(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var ue=null;async function he(n,e){U();let s=await Promise.all([ne(),q()]).catch(t=>n.fail(K(t,()=>he(n,e))));if(!s)return;let[{families:l,own:o}]=s,i=ae(n),k={less:n.t("new.less"),more:n.t("new.more")},r=new W(n);ue?.close();let d=ue=oe({class:"new-run","aria-labelledby":"new-run-title"});d.addEventListener("close",n.playback.hold()),d.addEventListener("click",t=>t.target===d&&d.close());let w="",v="",C=0,p=null;async function O(t){Object.assign(r,t);let a=++C;try{let u=await r.meaning();if(a!==C)return;[w,v]=[u,""]}catch(u){if(a!==C)return;if(!z(u))return d.close(),n.fail(u);[w,v]=["",n.say(u.message)]}H(Y(),d)}async function c(t){p=t,t?await r.choose(t.protocol,se(t)):await r.choose(o.protocol,r.present.protocol===o.protocol?"":o.subject),await O(t?.nodes&&t===p?{nodes:t.nodes}:{})}async function h(){if(v)return;let t=r.text();n.playback.pause(),d.close();try{if(!await n.run.openText(t))return;!F()&&!n.run.byHand&&n.playback.play(),p||n.panels.show("protocol")}catch(a){z(a)?e(a):n.fail(a)}}let m=(t,a,u)=>b`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${a}
      <small id="new-${t}-about" role="status">${u}</small>
    </div>`;function f(t,a,u,N){let $=`new-${t}`,x=R=>O({[t]:Math.max(a,Math.min(u,Math.round(R)||a))}),T=(R,me,fe)=>L(me,()=>x(r[t]+R),{look:"edge square",label:`${n.t(`new.${t}`)}: ${fe}`,disabled:R<0?r[t]<=a:r[t]>=u}),we=b`
      <span class="new-counter">
        ${T(-1,"−",k.less)}
        <input type="number" id=${$} inputmode="numeric" aria-describedby="${$}-about" min=${a}
          max=${u<1/0&&u} .value=${ee($,r[t])}
          @change=${P(R=>x(Number(R)))}>
        ${T(1,"+",k.more)}
      </span>`;return m(t,we,N)}function y(t,a,u,N){let $=b`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${P(N)}>
        ${Q(u,a)}
      </select>`;return m(t,$,u.find(x=>x.value===a)?.text)}function g(){let{sheet:t,seed:a}=r,u=t.settings.map($=>de(k,t,$,{id:`new-setting-${$.id}`,value:r.settings[$.id]??"",commit:x=>O({settings:{...r.settings,[$.id]:x}})})),N={label:n.t("new.seed"),text:n.t("new.seedAbout")};return b`
      <div class="panel settings">
        ${u}
        ${le({id:"new-seed",...N,value:a,commit:$=>O({seed:$})},n.t("new.seedOther"))}
      </div>`}let A=t=>b`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===p}
        aria-describedby="new-about" @change=${()=>c(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,M=()=>p?n.words(p.about):n.t(r.start?"new.own.about":"new.own.present"),S=(t,a)=>b`<a class="new-kind" href=${a}><b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small></a>`,Y=()=>b`
    <form @submit=${Z(h)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${L(E("cross"),()=>d.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${l.map(({name:t,subjects:a})=>b`<b>${n.words(t)}</b><div>${a.map(A)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${A(null)}</div>
          </div>
          <div class="new-others">
            ${S("compare",i)}${S("programs",`programs.html${G()}`)}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${M()}</p>
          ${f("nodes",r.sheet.nodes_range[0],r.sheet.nodes_range[1],w)}
          ${f("clients",0,1/0)}
          ${y("asks",r.workload,r.workloads(),t=>O({workload:t}))}
          ${y("network",r.network,r.networks(),t=>O({network:t}))}
          <label class="new-without" ?hidden=${r.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${X(r.keepsOff)}
              @change=${P((t,{checked:a})=>O({keepsOff:a}))}>
            <span>${n.t("new.without",{count:r.rulesOff.length})}</span>
          </label>
          ${I(n.t("new.settings",{title:r.sheet.title}),g())}
        </div>
      </div>
      <footer>
        ${J(n.t("new.stays"))}
        <p class="problem" role="alert">${v}</p>
        <button type="submit" class="primary" aria-disabled=${v!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`;await c(l.flatMap(({subjects:t})=>t).find(({id:t})=>t===r.protocol)??null),d.showModal(),d.querySelector(".new-kinds :checked")?.focus()}D(ce,()=>import("./zh.forms.js"));te("pages/main/forms.css");export{$e as createCard,he as openNewRun};
