import{a as be}from"./shared-forms-overlays.js";import{a as $e,b as K,d as ge,h as ke,j as ve}from"./shared-forms-panels.js";import{a as ye}from"./shared-forms-overlays-panels.js";import"./shared-compare-forms-panels.js";import{b as oe}from"./shared-compare-course-editor-forms-overlays.js";import{a as fe}from"./shared-compare-forms-modules-overlays.js";import{c as we,d as me}from"./shared-compare-editor-forms-modules-overlays.js";import{b as ue,c as he}from"./shared-compare-course-editor-explore-forms-modules-overlays-panels-share-why.js";import{d as ce}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-why.js";import{a as h,f as se,h as L,j as E,l as re,n as I,o as ae,q as B,r as ie,u as _,v as le,x as de}from"./shared-compare-course-editor-explore-forms-modules-open-by-kind-overlays-panels-scenario-share-why.js";import"./main.js";import{C as J,F as Q,M as Z,U as V,Y as ee,_ as te,mb as ne,q as W,t as X,w as F}from"./shared.js";var xe={"new.own":"A protocol of your own","new.yours":"Yours","new.own.present":"The source code of the open run. You change it beside the run.","new.own.about":"Start from an election in Python, or check one of the editor’s designs.","new.title":"New run","new.protocol":"Protocol","new.start":"Start","new.idle":"Nothing happens until you act: send a request or click a node, then press Play.","new.stays":"Your current run is saved under its name.","new.name":"{title}, {count|node|nodes}","new.compare":"Two side by side","new.compareAbout":"on one clock","new.programs":"Your own programs","new.programsAbout":"started by a command, seen live","new.module":"Your own library","new.moduleAbout":"as a .wasm file","new.nodes":"Nodes","new.majority":"A majority is {size}: {spare} may crash.","new.clients":"Clients","new.less":"one less","new.more":"one more","new.asks":"Clients send requests","new.askByHand":"manually","new.askByHandText":"Click a client to send a request from it.","new.network":"Messages take","new.network.own":"As in the run that is open.","new.network.usual":"10 to 30 ms","new.network.usual.text":"They may overtake each other, and none is lost.","new.network.even":"always 20 ms","new.network.even.text":"Nothing overtakes anything.","new.network.slow":"10 to 300 ms","new.network.slow.text":"Longer than nodes wait for each other: alarms are often false.","new.network.lossy":"10 to 30 ms, and some are lost","new.network.lossy.text":"One in twenty never arrives.","new.network.rough":"10 to 300 ms, lost or doubled","new.network.rough.text":"One in twenty never arrives, and one in twenty arrives twice.","new.network.hand":"until I deliver them","new.network.hand.text":"Nothing happens by itself: you are the network and the clocks.","new.without":"Leave off, as in the open run: {names}","new.settings":"All settings of {title}","new.seed":"seed","new.seedAbout":"Decides everything that is left to chance; the same seed gives the same run.","new.seedOther":"Another","card.label":"A violated invariant","card.broken":"Invariant violated: {why}","card.invariant":"What must always hold","card.happened":"What happened","card.state":"The nodes’ variables","card.told":"Client {name} sent “{text}” and got the answer “{outcome}”.","card.ruleOff":"The rule that was switched off","card.noRule":"No rule was switched off","card.allOn":"Every rule that protects this was on. The cause is outside the rules: a lost disk, a clock, or time.","card.allOnText":"Every rule that protects this was on: the source code itself lets it happen.","card.allOnModule":"The module’s own code lets it happen, given the events of this run.","card.wouldApply":"It would have applied at step {index}.","card.fromStart":"With this rule on from the start, the run keeps the invariant.","card.atCrash":"It would have decided which data survives the crash at step {index}.","card.replay":"Replay with the rule on","card.shortest":"Find the shortest counterexample","card.settings":"Look at the settings","card.code":"Show in the code","card.protocol":"Change the protocol","card.goOn":"Go on anyway","card.share":"Share this step","card.keptLabel":"An invariant that holds","card.kept":"The same run with the rule on: this time the invariant holds.","card.before":"Without the rule","card.ruleOn":"The rule, on from step {index}","card.goOnKept":"Go on","card.back":"Back to the run that violated it","card.close":"Close"};var Se=["inspector","settings","scenario"],Ce=2;function Ne(n,e){let o="",l="",s=null;n.setAttribute("role","region");let a=()=>`${e.run.frame.cursor.branch} ${e.run.frame.cursor.index}`,g=()=>{if(s===null||e.run.playground!==s.playground)return!1;let{branch:u,index:d,length:w,nowMs:m}=e.run.frame.cursor,{until:f}=s;return u===s.branch&&(e.run.byHand?d>=Math.min(f.index,w):m>=f.nowMs)};function r(){o!==a()&&(o="");let u=e.run.frame.last.violated.length>0&&e.lesson.revealedUntil===1/0,d=e.playback.playing||o?"":u?"violated":g()?"holds":"",w=d&&`${d} ${a()} ${e.language}`;w!==l&&(l=w,n.hidden=d==="",d==="violated"?x(ge(e)):d==="holds"&&s?A(s):e.run.setHeadline(null))}function $(u){o=a(),r(),u&&(!e.run.byHand||e.run.next)&&e.playback.play()}let i=(u,d,w,m)=>I([m&&E(m),e.t(u)],w,{look:m?`${d} with-icon`:d}),v=u=>()=>e.panels.show(u,{focus:!0});function x(u){let{invariant:d,why:w,state:m,rule:f,prevention:b,formulas:M}=u;Se.includes(e.panels.current)&&e.panels.show(""),e.run.setHeadline({words:e.t("card.broken",{why:w}),mood:"bad"}),n.className="card",n.setAttribute("aria-label",e.t("card.label"));let O=e.run.frame.clients.flatMap(({name:H,last:t})=>t?.outcome?e.t("card.told",{name:H,text:t.text,outcome:t.outcome}):[]).slice(0,Ce).join(" "),{note:T}=e.run.frame,Y=(m||K(e))&&!T?.isPast&&!e.run.isModified&&e.words(T)||m&&w.startsWith(d)&&w.slice(d.length).replace(/^[.。]?\s*/,"")||w,P=b&&(b.at===null?e.t(b.from===0?"card.fromStart":"card.atCrash",{index:b.from+1}):e.t("card.wouldApply",{index:b.at})),S=M.map(({filled:H,meaning:t})=>h`<p><b>${H}</b>${e.t("page.colon")}${t}</p>`),D=f?h`
          <dd class="card-rule">
            <span class="card-switch" aria-hidden="true"></span><div>${f.text}<small>${P}</small></div>
          </dd>`:h`<dd>${S.length>0?S:e.t(e.run.hasSource?"card.allOnText":K(e)?"card.allOnModule":"card.allOn")}</dd>`,j=h`
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${d}</dd>
        <dt>${e.t("card.happened")}</dt>
        <dd>
          ${Y}${O&&h`<small>${O}</small>`}
          ${m&&B(e.t("card.state"),h`<small>${m}</small>`)}
        </dd>
        <dt>${e.t(f?"card.ruleOff":"card.noRule")}</dt>${D}
      </dl>
      <div class="card-actions">
        ${$e(e,u.id)}
        ${f&&b&&i("card.replay","edge",()=>p(u,b),"restart")}
        ${S.length>0&&i("card.settings","edge",v("settings"),"timer")}
        ${i("card.shortest","edge",()=>e.panels.show("explore",{without:f?.id??"",start:!0}),"search")}
        ${e.run.hasSource&&h`<div class="card-pair">
            ${i("card.code","edge",()=>e.panels.show("code",{at:"invariant"}))}
            ${i("card.protocol","edge",v("protocol"))}
          </div>`}
      </div>
      <div class="card-end">
        ${i("card.goOn","plain",()=>$(!0))}${i("card.share","plain",v("share"))}
      </div>`;L(j,n)}function A({violation:{invariant:u,why:d,rule:w,prevention:m},back:f}){e.run.setHeadline({words:e.t("card.kept"),mood:"ok"}),n.className="card kept",n.setAttribute("aria-label",e.t("card.keptLabel"));let b=O=>()=>{s=null,$(O)},M=h`
      ${e.lesson.id&&h`<p><b>${e.t("card.kept")}</b></p>`}
      <dl>
        <dt>${e.t("card.invariant")}</dt><dd class="quote">${E("check",18)}${u}</dd>
        <dt>${e.t("card.before")}</dt><dd>${d}</dd>
        <dt>${e.t("card.ruleOn",{index:(m?.from??0)+1})}</dt>
        <dd class="card-rule"><span class="card-switch on" aria-hidden="true"></span><div>${w?.text}</div></dd>
      </dl>
      <div class="card-actions">
        ${i("card.goOnKept","primary",b(!0),"play")}
        ${i("card.back","edge",()=>e.playback.seek(f.branch,f.index),"step-back")}
      </div>
      <div class="card-end">
        ${i("card.close","plain",b(!1))}${i("card.share","plain",v("share"))}
      </div>`;L(M,n)}function p(u,{rule:d,from:w}){let{branch:m,index:f,nowMs:b}=e.run.frame.cursor;e.guard(()=>{e.run.playground.replayWith(d,w),e.undo.push(()=>e.playback.seek(m,f),e.run.isModified),e.run.markModified(),e.playback.jump();let M={index:f+1,nowMs:b},{playground:O,frame:T}=e.run;s={playground:O,branch:T.cursor.branch,until:M,violation:u,back:{branch:m,index:f}},e.playback.play()})}e.on(["change","play","language"],r),e.on("refresh",({kind:u})=>{u==="play"&&g()&&e.playback.pause()}),e.on("open",()=>{s=null,o="",l&&="outdated"}),W().then(r,r)}var He={usual:"delay 10..30",even:"delay 20..20",slow:"delay 10..300",lossy:"delay 10..30 loss 5%",rough:"delay 10..300 loss 5% duplicate 5%"},G="by-hand",z=class{sheet;about;start="";constructor(e){let{about:o,sheet:l}=e.run;this.app=e,this.sheet=l,this.about=o,this.protocol=o.protocol,this.nodes=o.nodes,this.clients=o.clients,this.seed=o.seed,this.workload=e.run.playground.setup().workload,this.network=o.pace===G?G:o.network,this.settings=Object.fromEntries(o.settings.map(({id:s,value:a})=>[s,a])),this.rulesOff=o.rulesOff,this.keepsOff=!0,this.present=o}async choose(e,o=""){let l=e!==this.protocol||o!==this.start;Object.assign(this,{protocol:e,start:o},l&&{settings:{}});let s=this.app.run.playground.newRun(F({protocol:e,start:o})),a=await this.#e(s,e,$=>({sheet:$.sheet(),about:$.about()}));if(e!==this.protocol||o!==this.start||(Object.assign(this,a),this.sheet.operations.length>0&&(this.clients||=this.about.clients),!l))return;let[g,r]=this.sheet.nodes_range;(o||this.nodes<g||this.nodes>r)&&(this.nodes=this.sheet.nodes_default),this.settings=Object.fromEntries(this.about.settings.map(({id:$,value:i})=>[$,i])),this.rulesOff=e===this.present.protocol&&o===""?this.present.rulesOff:[],this.about.workloads.some(({id:$})=>$===this.workload)||(this.workload="")}async meaning(){let e=await this.#e(this.text(),this.protocol,s=>s.formulas()),o=new Set(e.flatMap(({quorums:s})=>s.map(({size:a})=>a))),[l]=o;return o.size===1&&2*l>this.nodes&&l<=this.nodes?this.app.t("new.majority",{size:l,spare:this.nodes-l}):e.map(({meaning:s})=>Re(s)).join(" ")}workloads(){let{app:e,about:o}=this,l=new Map(o.workloads.map(({id:s,text:a})=>[s,a]));return ye(e,o).map(({value:s,words:a})=>({value:s,words:s===""?e.t("new.askByHand"):a,text:l.get(s)??e.t("new.askByHandText")}))}networks(){let{app:e,present:o}=this,l=Object.entries(He);return[...(l.some(([,a])=>a===o.network)?[]:[o.network]).map(a=>({value:a,words:e.say(a),text:e.t("new.network.own")})),...l.map(([a,g])=>({value:g,words:e.t(`new.network.${a}`),text:e.t(`new.network.${a}.text`)})),{value:G,words:e.t("new.network.hand"),text:e.t("new.network.hand.text")}]}text(){let{app:e,protocol:o,start:l,nodes:s,clients:a,seed:g,workload:r,network:$}=this,i=e.t("new.name",{title:this.sheet.title,count:s}),v={[e.language==="zh"?"title.zh":"title"]:i},[x,A]=[Object.entries(this.settings),this.keepsOff?this.rulesOff:[]];return e.run.playground.newRun(F({protocol:o,start:l,...v,nodes:s,clients:a,seed:g,network:$,workload:r,settings:x,rulesOff:A}))}async#e(e,o,l){let s=await X(()=>this.app.engine.Playground.fromText(e));await Q(this.app,s,o);try{return l(s)}finally{s.free()}}};function Re(n){return n.slice(0,1).toUpperCase()+n.slice(1)+(/[.!?。]$/.test(n)?"":".")}var pe=null;async function Oe(n,e){oe();let o=await Promise.all([we(),W()]).catch(t=>n.fail(ee(t,()=>Oe(n,e))));if(!o)return;let[{families:l,own:s}]=o,a=be(n),g={less:n.t("new.less"),more:n.t("new.more")},r=new z(n),$=Le(n);pe?.close();let i=pe=fe({class:"new-run","aria-labelledby":"new-run-title"});i.addEventListener("close",n.playback.hold()),i.addEventListener("click",t=>t.target===i&&i.close());let v="",x="",A=0,p=null,u;async function d(t){Object.assign(r,t);let c=++A;try{let y=await r.meaning();if(c!==A)return;[v,x]=[y,""]}catch(y){if(c!==A)return;if(!V(y))return i.close(),n.fail(y);[v,x]=["",n.say(y.message)]}L(j(),i)}function w(t){return u=m(t)}async function m(t){p=t,t?await r.choose(t.protocol,me(t)):await r.choose(s.protocol,r.present.protocol===s.protocol?"":s.subject),t&&t===p&&r.sheet.operations.length===0&&(r.clients=0),await d(t?.nodes&&t===p?{nodes:t.nodes}:{})}async function f(){if(await u,x||!i.open)return;let t=r.text();n.playback.pause(),i.close();try{if(!await n.run.openText(t))return;n.run.playground.nextMs()===void 0?(n.playback.pause(),n.toast(n.t("new.idle"))):!Z()&&!n.run.byHand&&n.playback.play(),p||n.panels.show("protocol")}catch(c){V(c)?e(c):n.fail(c)}}let b=(t,c,y)=>h`
    <div class="new-field">
      <label for="new-${t}">${n.t(`new.${t}`)}</label>
      ${c}
      <small id="new-${t}-about" role="status">${y}</small>
    </div>`;function M(t,c,y,R){let k=`new-${t}`,C=N=>d({[t]:Math.max(c,Math.min(y,Math.round(N)||c))}),U=(N,Ae,Te)=>I(Ae,()=>C(r[t]+N),{look:"edge square",label:`${n.t(`new.${t}`)}: ${Te}`,disabled:N<0?r[t]<=c:r[t]>=y}),Me=h`
      <span class="new-counter">
        ${U(-1,"−",g.less)}
        <input type="number" id=${k} inputmode="numeric" aria-describedby="${k}-about" min=${c}
          max=${y<1/0&&y} .value=${de(k,r[t])}
          @change=${_(N=>C(Number(N)))}>
        ${U(1,"+",g.more)}
      </span>`;return b(t,Me,R)}function O(t,c,y,R){let k=h`
      <select id="new-${t}" class="edge" aria-describedby="new-${t}-about" @change=${_(R)}>
        ${ie(y,c)}
      </select>`;return b(t,k,y.find(C=>C.value===c)?.text)}function T(){let{sheet:t,seed:c}=r,y=t.settings.map(k=>ve(g,t,k,{id:`new-setting-${k.id}`,value:r.settings[k.id]??"",commit:C=>d({settings:{...r.settings,[k.id]:C}})})),R={label:n.t("new.seed"),text:n.t("new.seedAbout")};return h`
      <div class="panel settings">
        ${y}
        ${ke({id:"new-seed",...R,value:c,commit:k=>d({seed:k})},n.t("new.seedOther"))}
      </div>`}let q=t=>h`
    <label class="new-subject">
      <input type="radio" name="protocol" value=${t?.id??""} .checked=${t===p}
        aria-describedby="new-about" @change=${()=>w(t)}>
      ${t?n.words(t.name):n.t("new.own")}
    </label>`,Y=()=>p?n.words(p.about):n.t(r.start?"new.own.about":"new.own.present"),P=t=>h`<b>${n.t(`new.${t}`)}</b><small>${n.t(`new.${t}About`)}</small>`,S=(t,c)=>h`<a class="new-kind" href=${c}>${P(t)}</a>`;function D(t){i.close(),n.emit("file",t)}let j=()=>h`
    <form @submit=${le(f)}>
      <header>
        <h2 id="new-run-title">${n.t("new.title")}</h2>
        ${I(E("cross"),()=>i.close(),{look:"plain square",label:n.t("toast.close")})}
      </header>
      <div class="new-body">
        <div>
          <div class="new-kinds" role="radiogroup" aria-label=${n.t("new.protocol")}>
            ${l.map(({name:t,subjects:c})=>h`<b>${n.words(t)}</b><div>${c.map(q)}</div>`)}
            <b>${n.t("new.yours")}</b><div>${$.map(q)}${q(null)}</div>
          </div>
          <div class="new-others">
            ${S("compare",a)}${S("programs",`programs.html${te()}`)}
            ${ae(P("module"),D,{look:"new-kind"})}
          </div>
        </div>
        <div class="new-fields">
          <p id="new-about">${Y()}</p>
          ${M("nodes",r.sheet.nodes_range[0],r.sheet.nodes_range[1],v)}
          ${M("clients",0,1/0)}
          ${O("asks",r.workload,r.workloads(),t=>d({workload:t}))}
          ${O("network",r.network,r.networks(),t=>d({network:t}))}
          <label class="new-without" ?hidden=${r.rulesOff.length===0}>
            <input type="checkbox" id="new-without" .checked=${se(r.keepsOff)}
              @change=${_((t,{checked:c})=>d({keepsOff:c}))}>
            <span>${n.t("new.without",{names:r.rulesOff.map(t=>ne(t,r.sheet)).join(n.t("page.and"))})}</span>
          </label>
          ${B(n.t("new.settings",{title:r.sheet.title}),T())}
        </div>
      </div>
      <footer>
        ${re(n.t("new.stays"))}
        <p class="problem" role="alert">${x}</p>
        <button type="submit" class="primary" aria-disabled=${x!==""}>${n.t("new.start")}</button>
      </footer>
    </form>`,H=/^protocol \w+ ([\w@-]+)$/m.exec(n.run.scenarioId?n.run.scenarioText:n.run.recoveryText)?.[1]??r.protocol;await w([...l.flatMap(({subjects:t})=>t),...$].find(({id:t})=>t===H)??null),i.showModal(),i.querySelector(".new-kinds :checked")?.focus()}function Le({run:n}){let e=ue(n.recoveryText),o=a=>({en:a,zh:a}),[l,s]=[he(e),n.sheet.source].map(o);return e?[{id:e,protocol:n.about.protocol,name:l,about:s}]:[]}J(xe,()=>import("./zh.forms.js"));ce("pages/main/forms.css");export{Ne as createCard,Oe as openNewRun};
