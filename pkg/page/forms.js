import{a as we}from"./shared-forms-overlays.js";import{a as me,e as be,g as ge}from"./shared-forms-panels.js";import{a as he}from"./shared-forms-overlays-panels.js";import"./main.js";import{b as fe,d as ye}from"./shared-compare-forms-panels.js";import{b as ee}from"./shared-compare-course-editor-forms-overlays.js";import{a as ue}from"./shared-compare-forms-modules-overlays.js";import{c as de,d as ce}from"./shared-compare-editor-forms-modules-overlays.js";import{b as ie,c as le}from"./shared-compare-course-editor-explore-forms-modules-overlays-panels-share-why.js";import{d as ae}from"./shared-compare-course-editor-explore-forms-modules-open-overlays-panels-why.js";import{a as w,f as te,h as R,j as E,l as ne,n as I,q as W,r as oe,u as _,v as se,x as re}from"./shared-compare-course-editor-explore-forms-modules-open-overlays-panels-scenario-share-why.js";import{$a as J,C as U,M as X,Xa as j,bb as Q,lb as Z,n as P,q as K,t as Y,z as G}from"./shared.js";var $e={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.idle":"Nothing happens until you act: send a request or click a node, then press Play.","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave off, as in the open run: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.allOnModule":"The module’s own code lets it happen, given the events of this run.","card.wouldApply":"It would have applied at step {index}.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var Me=["inspector","settings","scenario"],Ae=2;function Te(n,e){let o="",l="",s=null;n.setAttribute("role","region");let a=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,$=()=>{if(s===null||e.run.playground!==s.playground)return!1;let{branch:h,index:c,length:m,nowMs:f}=e.run.frame.cursor,{until:y}=s;return h===s.branch&&(e.run.byHand?c>=Math.min(y.index,m):f>=y.nowMs)};function r(){o!==a()&&(o="");let h=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,c=e.playback.playing||o?"":h?"violated":$()?"holds":"",m=c&&`${c} ${a()} ${e.language}`;m!==l&&(l=m,n.hidden=c==="",c==="violated"?x(ye(e)):c==="holds"&&s?A(s):e.run.setHeadline(null))}function b(h){o=a(),r(),h&&(!e.run.byHand||e.run.next)&&e.playback.play()}let d=(h,c,m,f)=>I([f&&E(f),e.t(h)],m,{look:f?`${c} with-icon`:c}),v=h=>()=>e.panels.show(h,{focus:!0});function x(h){let{invariant:c,why:m,state:f,rule:y,prevention:g,formulas:M}=h;Me.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:m}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let O=e.run.frame.clients.flatMap(({name:i,last:u})=>u?.outcome?e.t("card.told",{name:i,text:u.text,outcome:u.outcome}):[]).slice(0,Ae).join(" "),{note:T}=e.run.frame,B=f&&!T?.isPast&&!e.run.isModified&&e.words(T)||f&&m.startsWith(c)&&m.slice(c.length).replace(/^[.。]?\s*/,"")||m,q=g&&(g.at===null?e.t("card.atCrash",{index:g.from+1}):e.t("card.wouldApply",{index:g.at})),N=M.map(({filled:i,meaning:u})=>w`<p><b>${i}</b>${e.t("page.colon")}${u}</p>`),D=y?w`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${y.text}<small>${q}</small></div>
          </dd>`:w`<dd>${N.length>0?N:e.t(e.run.hasSource?"card.allOnText":fe(e)?"card.allOnModule":"card.allOn")}</dd>`,t=w`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${c}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${B}${O&&w`<small>${O}</small>`}
          ${f&&W(e.t("card.state"),w`<small>${f}</small>`)}
        </dd>
        <dt>${e.t(y?"card.ruleOff":"card.noRule")}</dt>${D}
      </dl>
      <div class="card-actions">
        ${me(e,h.id)}
        ${y&&g&&d("card.replay","edge",()=>p(h,g),"restart")}
        ${N.length>0&&d("card.settings","edge",v("settings"),"timer")}
        ${d("card.shortest","edge",()=>e.panels.show("explore",{without:y?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&w`<div class="card-pair">
            ${d("card.code","edge",()=>e.panels.show("code",{at:"invariant"}))}
            ${d("card.protocol","edge",v("protocol"))}
          </div>`}
      </div>
      <div class="card-end">
        ${d("card.goOn","plain",()=>b(!0))}${d("card.share","plain",v("share"))}
      </div>`;R(t,n)}function A({violation:{invariant:h,why:c,rule:m,prevention:f},back:y}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let g=O=>()=>{s=null,b(O)},M=w`
      ${e.lesson.id&&w`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${E("check",18)}${h}</dd>
        <dt>${e.t("card.before")}</dt><dd>${c}</dd>
        <dt>${e.t("card.ruleOn",{index:(f?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${m?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${d("card.goOnKept","primary",g(!0),"play")}
        ${d("card.back","edge",()=>e.playback.seek(y.branch,y.index),"step-back")}
      </div>
      <div class="card-end">
        ${d("card.close","plain",g(!1))}${d("card.share","plain",v("share"))}
      </div>`;R(M,n)}function p(h,{rule:c,from:m}){let{branch:f,index:y,nowMs:g}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(c,m),e.undo.push(()=>e.playback.seek(f,y),e.run.isModified),e.run.markModified(),e.playback.jump();let M={index:y+1,nowMs:g},{playground:O,frame:T}=e.run;s={playground:O,branch:T.cursor.branch,until:M,violation:h,back:{branch:f,index:y}},e.playback.play()})}e.on(["change","play","language"],r),e.on("refresh",({kind:h})=>{h==="play"&&$()&&e.playback.pause()}),e.on("open",()=>{s=null,o="",l&&="outdated"}),P().then(r,r)}var Ce={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},V="by-hand",z=class{sheet;about;start="";constructor(e){let{about:o,sheet:l}=e.run;this.app=e,this.sheet=l,this.about=o,this.protocol=o.protocol,this.nodes=o.nodes,this.clients=o.clients,this.seed=o.seed,this.workload=e.run.playground.setup().workload,this.network=o.pace===V?V:o.network,this.settings=Object.fromEntries(o.settings.map(({id:s,value:a})=>[s,a])),this.rulesOff=o.rulesOff,this.keepsOff=!0,this.present=o}async choose(e,o=""){let l=e!==this.protocol||o!==this.start;Object.assign(this,{protocol:e,start:o},l&&{settings:{}});let s=this.app.run.playground.newRun(Y({protocol:e,start:o})),a=await this.#e(s,e,b=>({sheet:b.sheet(),about:b.about()}));if(e!==this.protocol||o!==this.start||(Object.assign(this,a),this.sheet.operations.length>0&&(this.clients||=this.about.clients),!l))return;let[$,r]=this.sheet.nodes_range;(o||this.nodes<$||this.nodes>r)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:b,value:d})=>[b,d])),this.rulesOff=e===this.present.protocol&&o===""?this.present.rulesOff:[],this.about.workloads.some(({id:b})=>b===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,s=>s.formulas()),o=new Set(e.flatMap(({quorums:s})=>s.map(({size:a})=>a))),[l]=o;return o.size===1&&2*l>this.nodes&&l<=this.nodes?this.app.t("new.majority",{size:l,spare:this.nodes-l}):e.map(({meaning:s})=>Se(s)).join(" ")}workloads(){let{app:e,about:o}=this,l=new Map(o.workloads.map(({id:s,text:a})=>[s,a]));return he(e,o).map(({value:s,words:a})=>({value:s,words:s===""?e.t("new.askByHand"):a,text:l.get(s)??e.t("new.askByHandText")}))}networks(){let{app:e,present:o}=this,l=Object.entries(Ce);return[...(l.some(([,a])=>a===o.network)?[]:[o.network]).map(a=>({value:a,words:e.say(a),text:e.t("new.network.own")})),...l.map(([a,$])=>({value:$,words:e.t(`new.network.${a}`),text:e.t(`new.network.${a}.text`)})),{value:V,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:o,start:l,nodes:s,clients:a,seed:$,workload:r,network:b}=this,d=e.t("new.name",{title:this.sheet.title,count:s}),v={[e.language==="zh"?"title.zh":"title"]:d},[x,A]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(Y({protocol:o,start:l,...v,nodes:s,clients:a,seed:$,network:b,workload:r,settings:x,rulesOff:A}))}async#e(e,o,l){let s=await K(()=>this.app.engine.Playground.fromText(e));await U(this.app,s,o);try{return l(s)}finally{s.free()}}};function Se(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var ke=null;async function ve(n,e){ee();let o=await Promise.all([de(),P()]).catch(t=>n.fail(J(t,()=>ve(n,e))));if(!o)return;let[{families:l,own:s}]=o,a=we(n),$={less:n.t("new.less"),more:n.t("new.more")},r=new z(n),b=Ne(n);ke?.close();let d=ke=ue({class:"new-run","aria-labelledby":"new-run-title"});d.addEventListener("close",n.playback.hold()),d.addEventListener("click",t=>t.target===d&&d.close());let v="",x="",A=0,p=null,h;async function c(t){Object.assign(r,t);let i=++A;try{let u=await r.meaning();if(i!==A)return;[v,x]=[u,""]}catch(u){if(i!==A)return;if(!j(u))return d.close(),n.fail(u);[v,x]=["",n.say(u.message)]}R(N(),d)}function m(t){return h=f(t)}async function f(t){p=t,t?await r.choose(t.protocol,ce(t)):await r.choose(s.protocol,r.present.protocol===s.protocol?"":s.subject),t&&t===p&&r.sheet.operations.length===0&&(r.clients=0),await c(t?.nodes&&t===p?{nodes:t.nodes}:{})}async function y(){if(await h,x||!d.open)return;let t=r.text();n.playback.pause(),d.close();try{if(!await n.run.openText(t))return;n.run.playground.nextMs()===void 0?(n.playback.pause(),n.toast(n.t("new.idle"))):!X()&&!n.run.byHand&&n.playback.play(),p||n.panels.show("protocol")}catch(i){j(i)?e(i):n.fail(i)}}let g=(t,i,u)=>w`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${i}
      <small id="new-${t}-about" role="status">${u}</small>
    </div>`;function M(t,i,u,H){let k=`new-${t}`,C=S=>c({[t]:Math.max(i,Math.min(u,Math.round(S)||i))}),F=(S,pe,Oe)=>I(pe,()=>C(r[t]+S),{look:"edge square",label:`${n.t(`new.${t}`)}: ${Oe}`,disabled:S<0?r[t]<=i:r[t]>=u}),xe=w`
      <span class="new-counter">
        ${F(-1,"−",$.less)}
        <input type="number" id=${k} inputmode="numeric" aria-describedby="${k}-about" min=${i}
          max=${u<1/0&&u} .value=${re(k,r[t])}
          @change=${_(S=>C(Number(S)))}>
        ${F(1,"+",$.more)}
      </span>`;return g(t,xe,H)}function O(t,i,u,H){let k=w`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${_(H)}>
        ${oe(u,i)}
      </select>`;return g(t,k,u.find(C=>C.value===i)?.text)}function T(){let{sheet:t,seed:i}=r,u=t.settings.map(k=>ge($,t,k,{id:`new-setting-${k.id}`,value:r.settings[k.id]??"",commit:C=>c({settings:{...r.settings,[k.id]:C}})})),H={label:n.t("new.seed"),text:n.t("new.seedAbout")};return w`
      <div class="panel settings">
        ${u}
        ${be({id:"new-seed",...H,value:i,commit:k=>c({seed:k})},n.t("new.seedOther"))}
      </div>`}let L=t=>w`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===p}
        aria-describedby="new-about" @change=${()=>m(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,B=()=>p?n.words(p.about):n.t(r.start?"new.own.about":"new.own.present"),q=(t,i)=>w`<a class="new-kind" href=${i}><b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small></a>`,N=()=>w`
    <form @submit=${se(y)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${I(E("cross"),()=>d.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${l.map(({name:t,subjects:i})=>w`<b>${n.words(t)}</b><div>${i.map(L)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${b.map(L)}${L(null)}</div>
          </div>
          <div class="new-others">
            ${q("compare",a)}${q("programs",`programs.html${Q()}`)}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${B()}</p>
          ${M("nodes",r.sheet.nodes_range[0],r.sheet.nodes_range[1],v)}
          ${M("clients",0,1/0)}
          ${O("asks",r.workload,r.workloads(),t=>c({workload:t}))}
          ${O("network",r.network,r.networks(),t=>c({network:t}))}
          <label class="new-without" ?hidden=${r.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${te(r.keepsOff)}
              @change=${_((t,{checked:i})=>c({keepsOff:i}))}>
            <span>${n.t("new.without",{names:r.rulesOff.map(t=>Z(t,r.sheet)).join(n.t("page.and"))})}</span>
          </label>
          ${W(n.t("new.settings",{title:r.sheet.title}),T())}
        </div>
      </div>
      <footer>
        ${ne(n.t("new.stays"))}
        <p class="problem" role="alert">${x}</p>
        <button type="submit" class="primary" aria-disabled=${x!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`,D=/^protocol \w+ ([\w@-]+)$/m.exec(n.run.scenarioId?n.run.scenarioText:n.run.recoveryText)?.[1]??r.protocol;await m([...l.flatMap(({subjects:t})=>t),...b].find(({id:t})=>t===D)??null),d.showModal(),d.querySelector(".new-kinds :checked")?.focus()}function Ne({run:n}){let e=ie(n.recoveryText),o=a=>({en:a,zh:a}),[l,s]=[le(e),n.sheet.source].map(o);return e?[{id:e,protocol:n.about.protocol,name:l,about:s}]:[]}G($e,()=>import("./zh.forms.js"));ae("pages/main/forms.css");export{Te as createCard,ve as openNewRun};
