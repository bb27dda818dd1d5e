import{a as ae}from"./shared-forms-overlays.js";import{a as ie,c as le,g as de,i as ce}from"./shared-forms-panels.js";import{a as Q}from"./shared-forms-overlays-panels.js";import{a as Z}from"./shared-editor-forms-overlays.js";import{d as X}from"./shared-course-editor-explore-forms-overlays-panels.js";import"./main.js";import{b as J}from"./shared-compare-course-forms-overlays.js";import{a as y,f as ee,h as N,j as R,l as te,n as H,p as ne,q as se,t as I,u as oe,w as re}from"./shared-compare-course-editor-explore-forms-overlays-panels-scenario-share.js";import{A as F,J as K,K as z,O as G,_ as U,k as E,n as D,p as V,r as W,x as Y}from"./shared.js";var ue={"new.own":"A protocol of your own","new.text":"Start from","new.text.own":"The source code of the open run","new.text.about":"You change it beside the run.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave {count|rule|rules} off, as in the run that is open","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.wouldApply":"It would have applied at step {index}.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var be=["inspector","settings","scenario"],ke=2;function ge(n,e){let o="",d="",a=null;n.setAttribute("role","region");let i=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,g=()=>{if(a===null||e.run.playground!==a.playground)return!1;let{branch:l,index:c,length:f,nowMs:w}=e.run.frame.cursor,{until:u}=a;return l===a.branch&&(e.run.byHand?c>=Math.min(u.index,f):w>=u.nowMs)};function $(){o!==i()&&(o="");let l=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,c=e.playback.playing||o?"":l?"violated":g()?"holds":"",f=c&&`${c} ${i()} ${e.language}`;f!==d&&(d=f,n.hidden=c==="",c==="violated"?A(le(e)):c==="holds"&&a?p(a):e.run.setHeadline(null))}function b(l){o=i(),$(),l&&e.playback.play()}let s=(l,c,f,w)=>H([w&&R(w),e.t(l)],f,{look:w?`${c} with-icon`:c}),m=l=>()=>e.panels.show(l,{focus:!0});function A(l){let{invariant:c,why:f,rule:w,prevention:u,formulas:x}=l;be.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:f}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let v=e.run.frame.clients.flatMap(({name:t,last:r})=>r?.outcome?e.t("card.told",{name:t,text:r.text,outcome:r.outcome}):[]).slice(0,ke).join(" "),M=u&&(u.at===null?e.t("card.atCrash",{index:u.from+1}):e.t("card.wouldApply",{index:u.at})),T=x.map(({filled:t,meaning:r})=>y`<p><b>${t}</b>${e.t("page.colon")}${r}</p>`),L=w?y`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${w.text}<small>${M}</small></div>
          </dd>`:y`<dd>${T.length>0?T:e.t(e.run.hasSource?"card.allOnText":"card.allOn")}</dd>`,_=y`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${c}</dd>
        <dt>${e.t("card.happened")}</dt><dd>${f}${v&&y`<small>${v}</small>`}</dd>
        <dt>${e.t(w?"card.ruleOff":"card.noRule")}</dt>${L}
      </dl>
      <div class="card-actions">
        ${w&&u&&s("card.replay","primary",()=>S(l,u),"restart")}
        ${T.length>0&&s("card.settings","primary",m("settings"),"timer")}
        ${s("card.shortest","edge",()=>e.panels.show("explore",{without:w?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&s("card.protocol","edge",m("protocol"),"command")}
      </div>
      <div class="card-end">
        ${s("card.goOn","plain",()=>b(!0))}${s("card.share","plain",m("share"))}
      </div>`;N(_,n)}function p({violation:{invariant:l,why:c,rule:f,prevention:w},back:u}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let x=M=>()=>{a=null,b(M)},v=y`
      ${e.lesson.id&&y`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${R("check",18)}${l}</dd>
        <dt>${e.t("card.before")}</dt><dd>${c}</dd>
        <dt>${e.t("card.ruleOn",{index:(w?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${f?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${s("card.goOnKept","primary",x(!0),"play")}
        ${s("card.back","edge",()=>e.playback.seek(u.branch,u.index),"step-back")}
      </div>
      <div class="card-end">
        ${s("card.close","plain",x(!1))}${s("card.share","plain",m("share"))}
      </div>`;N(v,n)}function S(l,{rule:c,from:f}){let{branch:w,index:u,nowMs:x}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(c,f),e.undo.push(()=>e.playback.seek(w,u),e.run.isModified),e.run.markModified(),e.playback.jump();let v={index:u+1,nowMs:x},{playground:M,frame:T}=e.run;a={playground:M,branch:T.cursor.branch,until:v,violation:l,back:{branch:w,index:u}},e.playback.play()})}e.on(["change","play","language"],$),e.on("refresh",({kind:l})=>{l==="play"&&g()&&e.playback.pause()}),e.on("open",()=>{a=null,o=""}),E().then($,$)}var $e={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},B="by-hand",q=class{sheet;about;start="";constructor(e){let{about:o,sheet:d}=e.run;this.app=e,this.sheet=d,this.about=o,this.protocol=o.protocol,this.nodes=o.nodes,this.clients=o.clients,this.seed=o.seed,this.workload=e.run.playground.setup().workload,this.network=o.pace===B?B:o.network,this.settings=Object.fromEntries(o.settings.map(({id:a,value:i})=>[a,i])),this.rulesOff=o.rulesOff,this.keepsOff=!0,this.present=o}async choose(e,o=""){let d=e!==this.protocol||o!==this.start;Object.assign(this,{protocol:e,start:o},d&&{settings:{}});let a=this.app.run.playground.newRun(W({protocol:e,start:o})),i=await this.#e(a,e,b=>({sheet:b.sheet(),about:b.about()}));if(e!==this.protocol||o!==this.start||(Object.assign(this,i),!d))return;let[g,$]=this.sheet.nodes_range;(o||this.nodes<g||this.nodes>$)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:b,value:s})=>[b,s])),this.rulesOff=e===this.present.protocol&&o===""?this.present.rulesOff:[],this.about.workloads.some(({id:b})=>b===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,a=>a.formulas()),o=new Set(e.flatMap(({quorums:a})=>a.map(({size:i})=>i))),[d]=o;return o.size===1&&2*d>this.nodes&&d<=this.nodes?this.app.t("new.majority",{size:d,spare:this.nodes-d}):e.map(({meaning:a})=>ve(a)).join(" ")}workloads(){let{app:e,about:o}=this,d=new Map(o.workloads.map(({id:a,text:i})=>[a,i]));return Q(e,o).map(({value:a,words:i})=>({value:a,words:a===""?e.t("new.askByHand"):i,text:d.get(a)??e.t("new.askByHandText")}))}networks(){let{app:e,present:o}=this,d=Object.entries($e);return[...(d.some(([,i])=>i===o.network)?[]:[o.network]).map(i=>({value:i,words:e.say(i),text:e.t("new.network.own")})),...d.map(([i,g])=>({value:g,words:e.t(`new.network.${i}`),text:e.t(`new.network.${i}.text`)})),{value:B,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:o,start:d,nodes:a,clients:i,seed:g,workload:$,network:b}=this,s=e.t("new.name",{title:this.sheet.title,count:a}),m={[e.language==="zh"?"title.zh":"title"]:s},[A,p]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(W({protocol:o,start:d,...m,nodes:a,clients:i,seed:g,network:b,workload:$,settings:A,rulesOff:p}))}async#e(e,o,d){let a=await D(()=>this.app.engine.Playground.fromText(e));await F(this.app,a,o);try{return d(a)}finally{a.free()}}};function ve(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var he=null;async function we(n,e){J();let o=await Promise.all([V(),Z(),E()]).catch(t=>n.fail(G(t,()=>we(n,e))));if(!o)return;let[d,{protocols:a,texts:i}]=o,g=new Map(d.map(({protocol:t,protocolTitle:r})=>[t,r])),$=ae(n),b={less:n.t("new.less"),more:n.t("new.more")},s=new q(n);he?.close();let m=he=ie({class:"new-run","aria-labelledby":"new-run-title"});m.addEventListener("close",n.playback.hold()),m.addEventListener("click",t=>t.target===m&&m.close());let A="",p="",S=0;async function l(t){Object.assign(s,t);let r=++S;try{let h=await s.meaning();if(r!==S)return;[A,p]=[h,""]}catch(h){if(r!==S)return;if(!z(h))return m.close(),n.fail(h);[A,p]=["",n.say(h.message)]}N(_(),m)}function c(t){let r=t===s.present.protocol?[{value:"",words:n.t("new.text.own")}]:[],h=Object.entries(i[t]??{}).map(([O,k])=>({value:O,words:n.words(k)}));return[...r,...h].map(O=>({...O,text:n.t("new.text.about")}))}async function f(t,r=i[t]?c(t)[0].value:""){await s.choose(t,r),await l()}async function w(){if(p)return;let t=s.text();n.playback.pause(),m.close();try{if(!await n.run.openText(t))return;!K()&&!n.run.byHand&&n.playback.play(),i[s.protocol]&&n.panels.show("protocol")}catch(r){z(r)?e(r):n.fail(r)}}let u=(t,r,h)=>y`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${r}
      <small id="new-${t}-about" role="status">${h}</small>
    </div>`;function x(t,r,h,O){let k=`new-${t}`,C=j=>l({[t]:Math.max(r,Math.min(h,Math.round(j)||r))}),P=(j,fe,ye)=>H(fe,()=>C(s[t]+j),{look:"edge square",label:`${n.t(`new.${t}`)}: ${ye}`,disabled:j<0?s[t]<=r:s[t]>=h}),me=y`
      <span class="new-counter">
        ${P(-1,"−",b.less)}
        <input type="number" id=${k} inputmode="numeric" aria-describedby="${k}-about" min=${r}
          max=${h<1/0&&h} .value=${re(k,s[t])}
          @change=${I(j=>C(Number(j)))}>
        ${P(1,"+",b.more)}
      </span>`;return u(t,me,O)}function v(t,r,h,O){let k=y`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${I(O)}>
        ${se(h,r)}
      </select>`;return u(t,k,h.find(C=>C.value===r)?.text)}function M(){let{sheet:t,seed:r}=s,h=t.settings.map(k=>ce(b,t,k,{id:`new-setting-${k.id}`,value:s.settings[k.id]??"",commit:C=>l({settings:{...s.settings,[k.id]:C}})})),O={label:n.t("new.seed"),text:n.t("new.seedAbout")};return y`
      <div class="panel settings">
        ${h}
        ${de({id:"new-seed",...O,value:r,commit:k=>l({seed:k})},n.t("new.seedOther"))}
      </div>`}let T=t=>i[t]?n.t("new.own"):n.say(g.get(t)??t).split(/[:：]/)[0],L=(t,r)=>y`<a class="new-kind" href=${r}><b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small></a>`,_=()=>y`
    <form @submit=${oe(w)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${H(R("cross"),()=>m.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${Object.entries(a).map(([t,r])=>y`
                <label class="new-kind">
                  <input type="radio" name="protocol" value=${t} .checked=${t===s.protocol}
                    @change=${()=>f(t)}>
                  <b>${T(t)}</b><small>${n.words(r)}</small>
                </label>`)}
          </div>
          <div class="new-others">
            ${L("compare",$)}${L("programs",`programs.html${U()}`)}
          </div>
        </div>
        <div class="new-fields">
          ${i[s.protocol]&&v("text",s.start,c(s.protocol),t=>f(s.protocol,t))}
          ${x("nodes",s.sheet.nodes_range[0],s.sheet.nodes_range[1],A)}
          ${x("clients",0,1/0)}
          ${v("asks",s.workload,s.workloads(),t=>l({workload:t}))}
          ${v("network",s.network,s.networks(),t=>l({network:t}))}
          <label class="new-without" ?hidden=${s.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${ee(s.keepsOff)}
              @change=${I((t,{checked:r})=>l({keepsOff:r}))}>
            <span>${n.t("new.without",{count:s.rulesOff.length})}</span>
          </label>
          ${ne(n.t("new.settings",{title:s.sheet.title}),M())}
        </div>
      </div>
      <footer>
        ${te(n.t("new.stays"))}
        <p class="problem" role="alert">${p}</p>
        <button type="submit" class="primary" aria-disabled=${p!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`;await f(s.protocol),m.showModal(),m.querySelector(".new-kinds :checked")?.focus()}Y(ue,()=>import("./zh.forms.js"));X("pages/main/forms.css");export{ge as createCard,we as openNewRun};
