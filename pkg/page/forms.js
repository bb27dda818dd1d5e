import{a as ae,b as le}from"./shared-forms-overlays.js";import{c as de,g as ce,i as ue}from"./shared-forms-panels.js";import{a as ie}from"./shared-forms-overlays-panels.js";import{a as oe,c as re}from"./shared-editor-forms-overlays.js";import{d as se}from"./shared-course-editor-explore-forms-open-overlays-panels.js";import"./main.js";import{b as J}from"./shared-compare-course-forms-overlays.js";import{a as y,f as Q,h as N,j as R,l as Z,n as H,p as I,q as ee,t as P,u as te,w as ne}from"./shared-compare-course-editor-explore-forms-open-overlays-panels-scenario-share.js";import{A as K,K as G,N as B,R as U,ba as X,k as q,n as V,r as z,x as F}from"./shared.js";var he={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"A short election in Python to start from. You change it beside the run.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave {count|rule|rules} off, as in the run that is open","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.wouldApply":"It would have applied at step {index}.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var $e=["inspector","settings","scenario"],ge=2;function ke(n,e){let s="",d="",o=null;n.setAttribute("role","region");let l=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,k=()=>{if(o===null||e.run.playground!==o.playground)return!1;let{branch:a,index:u,length:b,nowMs:$}=e.run.frame.cursor,{until:m}=o;return a===o.branch&&(e.run.byHand?u>=Math.min(m.index,b):$>=m.nowMs)};function r(){s!==l()&&(s="");let a=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,u=e.playback.playing||s?"":a?"violated":k()?"holds":"",b=u&&`${u} ${l()} ${e.language}`;b!==d&&(d=b,n.hidden=u==="",u==="violated"?M(de(e)):u==="holds"&&o?p(o):e.run.setHeadline(null))}function c(a){s=l(),r(),a&&e.playback.play()}let w=(a,u,b,$)=>H([$&&R($),e.t(a)],b,{look:$?`${u} with-icon`:u}),v=a=>()=>e.panels.show(a,{focus:!0});function M(a){let{invariant:u,why:b,state:$,rule:m,prevention:g,formulas:O}=a;$e.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:b}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let A=e.run.frame.clients.flatMap(({name:x,last:f})=>f?.outcome?e.t("card.told",{name:x,text:f.text,outcome:f.outcome}):[]).slice(0,ge).join(" "),{note:T}=e.run.frame,L=$&&!T?.isPast&&!e.run.isModified&&e.words(T)||$&&b.startsWith(u)&&b.slice(u.length).replace(/^[.。]?\s*/,"")||b,_=g&&(g.at===null?e.t("card.atCrash",{index:g.from+1}):e.t("card.wouldApply",{index:g.at})),t=O.map(({filled:x,meaning:f})=>y`<p><b>${x}</b>${e.t("page.colon")}${f}</p>`),i=m?y`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${m.text}<small>${_}</small></div>
          </dd>`:y`<dd>${t.length>0?t:e.t(e.run.hasSource?"card.allOnText":"card.allOn")}</dd>`,h=y`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${u}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${L}${A&&y`<small>${A}</small>`}
          ${$&&I(e.t("card.state"),y`<small>${$}</small>`)}
        </dd>
        <dt>${e.t(m?"card.ruleOff":"card.noRule")}</dt>${i}
      </dl>
      <div class="card-actions">
        ${m&&g&&w("card.replay","primary",()=>E(a,g),"restart")}
        ${t.length>0&&w("card.settings","primary",v("settings"),"timer")}
        ${w("card.shortest","edge",()=>e.panels.show("explore",{without:m?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&w("card.protocol","edge",v("protocol"),"command")}
      </div>
      <div class="card-end">
        ${w("card.goOn","plain",()=>c(!0))}${w("card.share","plain",v("share"))}
      </div>`;N(h,n)}function p({violation:{invariant:a,why:u,rule:b,prevention:$},back:m}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let g=A=>()=>{o=null,c(A)},O=y`
      ${e.lesson.id&&y`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${R("check",18)}${a}</dd>
        <dt>${e.t("card.before")}</dt><dd>${u}</dd>
        <dt>${e.t("card.ruleOn",{index:($?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${b?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${w("card.goOnKept","primary",g(!0),"play")}
        ${w("card.back","edge",()=>e.playback.seek(m.branch,m.index),"step-back")}
      </div>
      <div class="card-end">
        ${w("card.close","plain",g(!1))}${w("card.share","plain",v("share"))}
      </div>`;N(O,n)}function E(a,{rule:u,from:b}){let{branch:$,index:m,nowMs:g}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(u,b),e.undo.push(()=>e.playback.seek($,m),e.run.isModified),e.run.markModified(),e.playback.jump();let O={index:m+1,nowMs:g},{playground:A,frame:T}=e.run;o={playground:A,branch:T.cursor.branch,until:O,violation:a,back:{branch:$,index:m}},e.playback.play()})}e.on(["change","play","language"],r),e.on("refresh",({kind:a})=>{a==="play"&&k()&&e.playback.pause()}),e.on("open",()=>{o=null,s=""}),q().then(r,r)}var ve={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},Y="by-hand",W=class{sheet;about;start="";constructor(e){let{about:s,sheet:d}=e.run;this.app=e,this.sheet=d,this.about=s,this.protocol=s.protocol,this.nodes=s.nodes,this.clients=s.clients,this.seed=s.seed,this.workload=e.run.playground.setup().workload,this.network=s.pace===Y?Y:s.network,this.settings=Object.fromEntries(s.settings.map(({id:o,value:l})=>[o,l])),this.rulesOff=s.rulesOff,this.keepsOff=!0,this.present=s}async choose(e,s=""){let d=e!==this.protocol||s!==this.start;Object.assign(this,{protocol:e,start:s},d&&{settings:{}});let o=this.app.run.playground.newRun(z({protocol:e,start:s})),l=await this.#e(o,e,c=>({sheet:c.sheet(),about:c.about()}));if(e!==this.protocol||s!==this.start||(Object.assign(this,l),!d))return;let[k,r]=this.sheet.nodes_range;(s||this.nodes<k||this.nodes>r)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:c,value:w})=>[c,w])),this.rulesOff=e===this.present.protocol&&s===""?this.present.rulesOff:[],this.about.workloads.some(({id:c})=>c===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,o=>o.formulas()),s=new Set(e.flatMap(({quorums:o})=>o.map(({size:l})=>l))),[d]=s;return s.size===1&&2*d>this.nodes&&d<=this.nodes?this.app.t("new.majority",{size:d,spare:this.nodes-d}):e.map(({meaning:o})=>pe(o)).join(" ")}workloads(){let{app:e,about:s}=this,d=new Map(s.workloads.map(({id:o,text:l})=>[o,l]));return ie(e,s).map(({value:o,words:l})=>({value:o,words:o===""?e.t("new.askByHand"):l,text:d.get(o)??e.t("new.askByHandText")}))}networks(){let{app:e,present:s}=this,d=Object.entries(ve);return[...(d.some(([,l])=>l===s.network)?[]:[s.network]).map(l=>({value:l,words:e.say(l),text:e.t("new.network.own")})),...d.map(([l,k])=>({value:k,words:e.t(`new.network.${l}`),text:e.t(`new.network.${l}.text`)})),{value:Y,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:s,start:d,nodes:o,clients:l,seed:k,workload:r,network:c}=this,w=e.t("new.name",{title:this.sheet.title,count:o}),v={[e.language==="zh"?"title.zh":"title"]:w},[M,p]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(z({protocol:s,start:d,...v,nodes:o,clients:l,seed:k,network:c,workload:r,settings:M,rulesOff:p}))}async#e(e,s,d){let o=await V(()=>this.app.engine.Playground.fromText(e));await K(this.app,o,s);try{return d(o)}finally{o.free()}}};function pe(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var we=null;async function me(n,e){J();let s=await Promise.all([oe(),q()]).catch(t=>n.fail(U(t,()=>me(n,e))));if(!s)return;let[{families:d,own:o}]=s,l=le(n),k={less:n.t("new.less"),more:n.t("new.more")},r=new W(n);we?.close();let c=we=ae({class:"new-run","aria-labelledby":"new-run-title"});c.addEventListener("close",n.playback.hold()),c.addEventListener("click",t=>t.target===c&&c.close());let w="",v="",M=0,p=null,E;async function a(t){Object.assign(r,t);let i=++M;try{let h=await r.meaning();if(i!==M)return;[w,v]=[h,""]}catch(h){if(i!==M)return;if(!B(h))return c.close(),n.fail(h);[w,v]=["",n.say(h.message)]}N(_(),c)}function u(t){return E=b(t)}async function b(t){p=t,t?await r.choose(t.protocol,re(t)):await r.choose(o.protocol,r.present.protocol===o.protocol?"":o.subject),await a(t?.nodes&&t===p?{nodes:t.nodes}:{})}async function $(){if(await E,v||!c.open)return;let t=r.text();n.playback.pause(),c.close();try{if(!await n.run.openText(t))return;!G()&&!n.run.byHand&&n.playback.play(),p||n.panels.show("protocol")}catch(i){B(i)?e(i):n.fail(i)}}let m=(t,i,h)=>y`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${i}
      <small id="new-${t}-about" role="status">${h}</small>
    </div>`;function g(t,i,h,x){let f=`new-${t}`,C=S=>a({[t]:Math.max(i,Math.min(h,Math.round(S)||i))}),D=(S,ye,be)=>H(ye,()=>C(r[t]+S),{look:"edge square",label:`${n.t(`new.${t}`)}: ${be}`,disabled:S<0?r[t]<=i:r[t]>=h}),fe=y`
      <span class="new-counter">
        ${D(-1,"−",k.less)}
        <input type="number" id=${f} inputmode="numeric" aria-describedby="${f}-about" min=${i}
          max=${h<1/0&&h} .value=${ne(f,r[t])}
          @change=${P(S=>C(Number(S)))}>
        ${D(1,"+",k.more)}
      </span>`;return m(t,fe,x)}function O(t,i,h,x){let f=y`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${P(x)}>
        ${ee(h,i)}
      </select>`;return m(t,f,h.find(C=>C.value===i)?.text)}function A(){let{sheet:t,seed:i}=r,h=t.settings.map(f=>ue(k,t,f,{id:`new-setting-${f.id}`,value:r.settings[f.id]??"",commit:C=>a({settings:{...r.settings,[f.id]:C}})})),x={label:n.t("new.seed"),text:n.t("new.seedAbout")};return y`
      <div class="panel settings">
        ${h}
        ${ce({id:"new-seed",...x,value:i,commit:f=>a({seed:f})},n.t("new.seedOther"))}
      </div>`}let T=t=>y`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===p}
        aria-describedby="new-about" @change=${()=>u(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,j=()=>p?n.words(p.about):n.t(r.start?"new.own.about":"new.own.present"),L=(t,i)=>y`<a class="new-kind" href=${i}><b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small></a>`,_=()=>y`
    <form @submit=${te($)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${H(R("cross"),()=>c.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${d.map(({name:t,subjects:i})=>y`<b>${n.words(t)}</b><div>${i.map(T)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${T(null)}</div>
          </div>
          <div class="new-others">
            ${L("compare",l)}${L("programs",`programs.html${X()}`)}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${j()}</p>
          ${g("nodes",r.sheet.nodes_range[0],r.sheet.nodes_range[1],w)}
          ${g("clients",0,1/0)}
          ${O("asks",r.workload,r.workloads(),t=>a({workload:t}))}
          ${O("network",r.network,r.networks(),t=>a({network:t}))}
          <label class="new-without" ?hidden=${r.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${Q(r.keepsOff)}
              @change=${P((t,{checked:i})=>a({keepsOff:i}))}>
            <span>${n.t("new.without",{count:r.rulesOff.length})}</span>
          </label>
          ${I(n.t("new.settings",{title:r.sheet.title}),A())}
        </div>
      </div>
      <footer>
        ${Z(n.t("new.stays"))}
        <p class="problem" role="alert">${v}</p>
        <button type="submit" class="primary" aria-disabled=${v!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`;await u(d.flatMap(({subjects:t})=>t).find(({id:t})=>t===r.protocol)??null),c.showModal(),c.querySelector(".new-kinds :checked")?.focus()}F(he,()=>import("./zh.forms.js"));se("pages/main/forms.css");export{ke as createCard,me as openNewRun};
