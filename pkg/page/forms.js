import{a as le,b as ce}from"./shared-forms-overlays.js";import{a as ue,e as we,g as me}from"./shared-forms-panels.js";import{a as de}from"./shared-forms-overlays-panels.js";import{a as ae,b as ie}from"./shared-editor-forms-overlays.js";import{d as re}from"./shared-course-editor-explore-forms-open-overlays-panels-why.js";import"./main.js";import{c as he}from"./shared-compare-forms-panels.js";import"./shared-compare-editor-forms-overlays.js";import{b as Z}from"./shared-compare-course-editor-forms-overlays.js";import{a as m,f as ee,h as H,j as R,l as te,n as E,p as P,q as ne,t as W,u as se,w as oe}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share-why.js";import{A as G,K as U,Va as D,Za as X,_a as J,ib as Q,l as I,o as F,r as z,x as K}from"./shared.js";var fe={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.idle":"Nothing happens until you act: send a request or click a node, then press Play.","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave off, as in the open run: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.wouldApply":"It would have applied at step {index}.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var ve=["inspector","settings","scenario"],xe=2;function pe(n,e){let s="",d="",o=null;n.setAttribute("role","region");let l=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,$=()=>{if(o===null||e.run.playground!==o.playground)return!1;let{branch:a,index:u,length:y,nowMs:b}=e.run.frame.cursor,{until:f}=o;return a===o.branch&&(e.run.byHand?u>=Math.min(f.index,y):b>=f.nowMs)};function r(){s!==l()&&(s="");let a=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,u=e.playback.playing||s?"":a?"violated":$()?"holds":"",y=u&&`${u} ${l()} ${e.language}`;y!==d&&(d=y,n.hidden=u==="",u==="violated"?M(he(e)):u==="holds"&&o?x(o):e.run.setHeadline(null))}function c(a){s=l(),r(),a&&(!e.run.byHand||e.run.next)&&e.playback.play()}let w=(a,u,y,b)=>E([b&&R(b),e.t(a)],y,{look:b?`${u} with-icon`:u}),k=a=>()=>e.panels.show(a,{focus:!0});function M(a){let{invariant:u,why:y,state:b,rule:f,prevention:g,formulas:O}=a;ve.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:y}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let A=e.run.frame.clients.flatMap(({name:h,last:p})=>p?.outcome?e.t("card.told",{name:h,text:p.text,outcome:p.outcome}):[]).slice(0,xe).join(" "),{note:T}=e.run.frame,q=b&&!T?.isPast&&!e.run.isModified&&e.words(T)||b&&y.startsWith(u)&&y.slice(u.length).replace(/^[.。]?\s*/,"")||y,B=g&&(g.at===null?e.t("card.atCrash",{index:g.from+1}):e.t("card.wouldApply",{index:g.at})),N=O.map(({filled:h,meaning:p})=>m`<p><b>${h}</b>${e.t("page.colon")}${p}</p>`),t=f?m`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${f.text}<small>${B}</small></div>
          </dd>`:m`<dd>${N.length>0?N:e.t(e.run.hasSource?"card.allOnText":"card.allOn")}</dd>`,i=m`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${u}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${q}${A&&m`<small>${A}</small>`}
          ${b&&P(e.t("card.state"),m`<small>${b}</small>`)}
        </dd>
        <dt>${e.t(f?"card.ruleOff":"card.noRule")}</dt>${t}
      </dl>
      <div class="card-actions">
        ${ue(e,a.id)}
        ${f&&g&&w("card.replay","edge",()=>L(a,g),"restart")}
        ${N.length>0&&w("card.settings","edge",k("settings"),"timer")}
        ${w("card.shortest","edge",()=>e.panels.show("explore",{without:f?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&m`<div class="card-pair">
            ${w("card.code","edge",()=>e.panels.show("code",{at:"invariant"}))}
            ${w("card.protocol","edge",k("protocol"))}
          </div>`}
      </div>
      <div class="card-end">
        ${w("card.goOn","plain",()=>c(!0))}${w("card.share","plain",k("share"))}
      </div>`;H(i,n)}function x({violation:{invariant:a,why:u,rule:y,prevention:b},back:f}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let g=A=>()=>{o=null,c(A)},O=m`
      ${e.lesson.id&&m`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${R("check",18)}${a}</dd>
        <dt>${e.t("card.before")}</dt><dd>${u}</dd>
        <dt>${e.t("card.ruleOn",{index:(b?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${y?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${w("card.goOnKept","primary",g(!0),"play")}
        ${w("card.back","edge",()=>e.playback.seek(f.branch,f.index),"step-back")}
      </div>
      <div class="card-end">
        ${w("card.close","plain",g(!1))}${w("card.share","plain",k("share"))}
      </div>`;H(O,n)}function L(a,{rule:u,from:y}){let{branch:b,index:f,nowMs:g}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(u,y),e.undo.push(()=>e.playback.seek(b,f),e.run.isModified),e.run.markModified(),e.playback.jump();let O={index:f+1,nowMs:g},{playground:A,frame:T}=e.run;o={playground:A,branch:T.cursor.branch,until:O,violation:a,back:{branch:b,index:f}},e.playback.play()})}e.on(["change","play","language"],r),e.on("refresh",({kind:a})=>{a==="play"&&$()&&e.playback.pause()}),e.on("open",()=>{o=null,s=""}),I().then(r,r)}var Oe={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},Y="by-hand",_=class{sheet;about;start="";constructor(e){let{about:s,sheet:d}=e.run;this.app=e,this.sheet=d,this.about=s,this.protocol=s.protocol,this.nodes=s.nodes,this.clients=s.clients,this.seed=s.seed,this.workload=e.run.playground.setup().workload,this.network=s.pace===Y?Y:s.network,this.settings=Object.fromEntries(s.settings.map(({id:o,value:l})=>[o,l])),this.rulesOff=s.rulesOff,this.keepsOff=!0,this.present=s}async choose(e,s=""){let d=e!==this.protocol||s!==this.start;Object.assign(this,{protocol:e,start:s},d&&{settings:{}});let o=this.app.run.playground.newRun(z({protocol:e,start:s})),l=await this.#e(o,e,c=>({sheet:c.sheet(),about:c.about()}));if(e!==this.protocol||s!==this.start||(Object.assign(this,l),this.sheet.operations.length>0&&(this.clients||=this.about.clients),!d))return;let[$,r]=this.sheet.nodes_range;(s||this.nodes<$||this.nodes>r)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:c,value:w})=>[c,w])),this.rulesOff=e===this.present.protocol&&s===""?this.present.rulesOff:[],this.about.workloads.some(({id:c})=>c===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,o=>o.formulas()),s=new Set(e.flatMap(({quorums:o})=>o.map(({size:l})=>l))),[d]=s;return s.size===1&&2*d>this.nodes&&d<=this.nodes?this.app.t("new.majority",{size:d,spare:this.nodes-d}):e.map(({meaning:o})=>Ae(o)).join(" ")}workloads(){let{app:e,about:s}=this,d=new Map(s.workloads.map(({id:o,text:l})=>[o,l]));return de(e,s).map(({value:o,words:l})=>({value:o,words:o===""?e.t("new.askByHand"):l,text:d.get(o)??e.t("new.askByHandText")}))}networks(){let{app:e,present:s}=this,d=Object.entries(Oe);return[...(d.some(([,l])=>l===s.network)?[]:[s.network]).map(l=>({value:l,words:e.say(l),text:e.t("new.network.own")})),...d.map(([l,$])=>({value:$,words:e.t(`new.network.${l}`),text:e.t(`new.network.${l}.text`)})),{value:Y,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:s,start:d,nodes:o,clients:l,seed:$,workload:r,network:c}=this,w=e.t("new.name",{title:this.sheet.title,count:o}),k={[e.language==="zh"?"title.zh":"title"]:w},[M,x]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(z({protocol:s,start:d,...k,nodes:o,clients:l,seed:$,network:c,workload:r,settings:M,rulesOff:x}))}async#e(e,s,d){let o=await F(()=>this.app.engine.Playground.fromText(e));await G(this.app,o,s);try{return d(o)}finally{o.free()}}};function Ae(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var ye=null;async function be(n,e){Z();let s=await Promise.all([ae(),I()]).catch(t=>n.fail(X(t,()=>be(n,e))));if(!s)return;let[{families:d,own:o}]=s,l=ce(n),$={less:n.t("new.less"),more:n.t("new.more")},r=new _(n);ye?.close();let c=ye=le({class:"new-run","aria-labelledby":"new-run-title"});c.addEventListener("close",n.playback.hold()),c.addEventListener("click",t=>t.target===c&&c.close());let w="",k="",M=0,x=null,L;async function a(t){Object.assign(r,t);let i=++M;try{let h=await r.meaning();if(i!==M)return;[w,k]=[h,""]}catch(h){if(i!==M)return;if(!D(h))return c.close(),n.fail(h);[w,k]=["",n.say(h.message)]}H(B(),c)}function u(t){return L=y(t)}async function y(t){x=t,t?await r.choose(t.protocol,ie(t)):await r.choose(o.protocol,r.present.protocol===o.protocol?"":o.subject),t&&t===x&&r.sheet.operations.length===0&&(r.clients=0),await a(t?.nodes&&t===x?{nodes:t.nodes}:{})}async function b(){if(await L,k||!c.open)return;let t=r.text();n.playback.pause(),c.close();try{if(!await n.run.openText(t))return;n.run.playground.nextMs()===void 0?(n.playback.pause(),n.toast(n.t("new.idle"))):!U()&&!n.run.byHand&&n.playback.play(),x||n.panels.show("protocol")}catch(i){D(i)?e(i):n.fail(i)}}let f=(t,i,h)=>m`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${i}
      <small id="new-${t}-about" role="status">${h}</small>
    </div>`;function g(t,i,h,p){let v=`new-${t}`,S=C=>a({[t]:Math.max(i,Math.min(h,Math.round(C)||i))}),V=(C,$e,ke)=>E($e,()=>S(r[t]+C),{look:"edge square",label:`${n.t(`new.${t}`)}: ${ke}`,disabled:C<0?r[t]<=i:r[t]>=h}),ge=m`
      <span class="new-counter">
        ${V(-1,"−",$.less)}
        <input type="number" id=${v} inputmode="numeric" aria-describedby="${v}-about" min=${i}
          max=${h<1/0&&h} .value=${oe(v,r[t])}
          @change=${W(C=>S(Number(C)))}>
        ${V(1,"+",$.more)}
      </span>`;return f(t,ge,p)}function O(t,i,h,p){let v=m`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${W(p)}>
        ${ne(h,i)}
      </select>`;return f(t,v,h.find(S=>S.value===i)?.text)}function A(){let{sheet:t,seed:i}=r,h=t.settings.map(v=>me($,t,v,{id:`new-setting-${v.id}`,value:r.settings[v.id]??"",commit:S=>a({settings:{...r.settings,[v.id]:S}})})),p={label:n.t("new.seed"),text:n.t("new.seedAbout")};return m`
      <div class="panel settings">
        ${h}
        ${we({id:"new-seed",...p,value:i,commit:v=>a({seed:v})},n.t("new.seedOther"))}
      </div>`}let T=t=>m`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===x}
        aria-describedby="new-about" @change=${()=>u(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,j=()=>x?n.words(x.about):n.t(r.start?"new.own.about":"new.own.present"),q=(t,i)=>m`<a class="new-kind" href=${i}><b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small></a>`,B=()=>m`
    <form @submit=${se(b)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${E(R("cross"),()=>c.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${d.map(({name:t,subjects:i})=>m`<b>${n.words(t)}</b><div>${i.map(T)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${T(null)}</div>
          </div>
          <div class="new-others">
            ${q("compare",l)}${q("programs",`programs.html${J()}`)}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${j()}</p>
          ${g("nodes",r.sheet.nodes_range[0],r.sheet.nodes_range[1],w)}
          ${g("clients",0,1/0)}
          ${O("asks",r.workload,r.workloads(),t=>a({workload:t}))}
          ${O("network",r.network,r.networks(),t=>a({network:t}))}
          <label class="new-without" ?hidden=${r.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${ee(r.keepsOff)}
              @change=${W((t,{checked:i})=>a({keepsOff:i}))}>
            <span>${n.t("new.without",{names:r.rulesOff.map(t=>Q(t,r.sheet)).join(n.t("page.and"))})}</span>
          </label>
          ${P(n.t("new.settings",{title:r.sheet.title}),A())}
        </div>
      </div>
      <footer>
        ${te(n.t("new.stays"))}
        <p class="problem" role="alert">${k}</p>
        <button type="submit" class="primary" aria-disabled=${k!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`,N=/^protocol \S+ (\S+)$/m.exec(n.run.scenarioId?n.run.scenarioText:"")?.[1]??r.protocol;await u(d.flatMap(({subjects:t})=>t).find(({id:t})=>t===N)??null),c.showModal(),c.querySelector(".new-kinds :checked")?.focus()}K(fe,()=>import("./zh.forms.js"));re("pages/main/forms.css");export{pe as createCard,be as openNewRun};
