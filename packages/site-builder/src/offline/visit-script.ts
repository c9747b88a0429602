export const workerFile = "service-worker.js";

/**
 * Tells the service worker about the visit when the page is loaded, shown and idle, and again when the connection returns.
 * It tells the worker once more after the reader's first click, tap or key, unless that came before the first report.
 * Afterwards the script's `data-state` is "stored" or "failed". A browser without service workers gets "unsupported".
 * After a failure, it tries six more times within about two minutes, because a bad connection does not announce its return.
 * The thread is also idle while React's scripts load, and the worker would then take a core from React's start. So the script waits
 * until React has enabled the header's buttons, but at most 25 times. Safari has no `requestIdleCallback`.
 */
const script = `{let tries=25,failures=0,hasTold,hasGesture=false;const{dataset:d}=document.currentScript,
fail=()=>{d.state="failed";if(failures<6)setTimeout(whenIdle,2e3*2**failures++)},tell=async()=>{try{const all=navigator.serviceWorker;
if(!all)return d.state="unsupported";
const own=await all.register(d.worker).catch(()=>all.getRegistration());
const worker=own.active??own.waiting??own.installing,{port1,port2}=new MessageChannel;
if(worker.scriptURL!=new URL(d.worker,location).href)throw 0;
while(worker.state!="activated"){if(worker.state=="redundant")throw 0;await new Promise(go=>worker.addEventListener("statechange",go,{once:true}))}
port1.onmessage=({data})=>data?d.state="stored":fail();
hasTold=true;worker.postMessage({manifest:d.offline,hasGesture,loaded:performance.getEntriesByType("resource").map(each=>each.name),savesData:!!navigator.connection?.saveData,isControlled:all.controller==worker},[port2])}catch{fail()}},
ready=()=>document.querySelector(".site-header button:disabled")&&tries-->0?setTimeout(whenIdle,200):tell(),
whenIdle=()=>document.prerendering?document.addEventListener("prerenderingchange",whenIdle,{once:true}):self.requestIdleCallback?requestIdleCallback(ready,{timeout:5e3}):setTimeout(ready,1e3);
for(const type of["click","keydown"])addEventListener(type,()=>{if(hasTold&&!hasGesture)whenIdle();hasGesture=true},true);
addEventListener("pageshow",()=>{whenIdle();addEventListener("online",whenIdle)})}`;

/**
 * Adds the script to a page. React ignores it. `manifest` is the path of the page's manifest, from the home page.
 */
export const withVisitScript = (html: string, manifest: string, basePath: string) =>
  html.replace(
    "</head>",
    () =>
      `<script data-offline="${manifest}" data-worker="${basePath}/${workerFile}">${script}</script></head>`,
  );

export const removeVisitScript = (html: string) => html.replace(/<script data-offline=.*?<\/script>/s, "");
