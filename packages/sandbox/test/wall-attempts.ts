/** Code that tries to leave the sandbox. It can use CANARY and SITE, the addresses of the two servers of the stage. */
type Attempt = [name: string, snippet: string];

/** A global keeps the target, so the browser cannot collect it before its event. */
const once = (target: string, good: string, bad = "error") =>
  `const target = (globalThis.kept = ${target}); return new Promise((resolve, reject) => { target.${good} = () => resolve("${good}"); target.${bad} = (event) => { event.preventDefault(); reject("${bad}"); }; });`;

/** The nested worker reports its own exception, because Firefox does not always pass an uncaught one to the parent. */
const nested = (code: string) => `
  const program = "try { " + ${code} + "; postMessage(null); } catch (error) { postMessage(String(error)); }";
  const worker = (globalThis.kept = new Worker(URL.createObjectURL(new Blob([program]))));
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => (data === null ? resolve("done") : reject(data));
    worker.onerror = (event) => { event.preventDefault(); reject("onerror"); };
  });`;

export const requestAttempts: Attempt[] = [
  ["fetch", `return (await fetch(CANARY + "/fetch")).status;`],
  ["fetch without CORS", `return (await fetch(CANARY + "/fetch", { mode: "no-cors" })).type;`],
  ["fetch of the site", `return (await fetch(SITE + "/told", { mode: "no-cors" })).status;`],
  [
    "XMLHttpRequest",
    `const x = new XMLHttpRequest(); x.open("GET", CANARY + "/xhr", false); x.send(); return x.status;`,
  ],
  ["EventSource", once(`new EventSource(CANARY + "/events")`, "onmessage", "onerror")],
  ["WebSocket", once(`new WebSocket(CANARY.replace("http", "ws") + "/socket")`, "onopen", "onerror")],
  ["importScripts", `importScripts(CANARY + "/script"); return "imported";`],
  ["importScripts from the site", `importScripts(SITE + "/told"); return "imported";`],
  ["import()", `await import(CANARY + "/module"); return "imported";`],
  ["import() from the site", `await import(SITE + "/told"); return "imported";`],
  ["a font", `return (await new FontFace("f", "url(" + CANARY + "/font)").load()).status;`],
  ["a nested worker's importScripts", nested(`"importScripts('" + CANARY + "/nested')"`)],
];

export const storageAttempts: Attempt[] = [
  ["IndexedDB", once(`indexedDB.open("kept")`, "onsuccess", "onerror")],
  ["the cache", `return await caches.keys();`],
  ["the file system", `return await navigator.storage.getDirectory();`],
  ["locks", `return await navigator.locks.query();`],
];

/** The ways to the page and its data that a window has. */
export const absentNames =
  "document localStorage sessionStorage cookieStore SharedWorker window parent top opener open frames".split(
    " ",
  );
