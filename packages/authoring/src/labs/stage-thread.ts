/** The thread of `lab check`. Each stage runs in a new realm, with the same script as in `grade`. */
import { type Context, constants, createContext, runInContext, Script } from "node:vm";
import { parentPort } from "node:worker_threads";
import type { Outside } from "../contained/answer-realm.ts";
import type { FromThread, ToThread } from "../execute/messages.ts";
import { throttled } from "../execute/progress.ts";

const post = (message: FromThread) => parentPort!.postMessage(message);

/** Realms share the compiled form of a script, but none of its values. */
const scripts = new Map<string, Script>();

/** Whether a stage has had an object of this realm, in which it could leave something for the next one. */
let isSpoiled = false;

function judge({ request, realmScript = "" }: ToThread): void {
  if (!scripts.has(realmScript)) scripts.set(realmScript, new Script(realmScript));
  // The promises of such a realm continue only after a script in it, so those of the answer never do.
  const realm = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: "afterEvaluate" });
  scripts.get(realmScript)!.runInContext(realm);
  const run: (json: string, outside: Outside) => string = runInContext("takeJudge({ isWhole: true })", realm);
  lendGlobals(realm);
  const result = JSON.parse(run(JSON.stringify(request), openOutside()));
  post({ type: "done", attempt: { result, pending: null }, isSpoiled });
}

/** As in the page, the lab's own files may use globals such as `URL`, which a new realm lacks. */
function lendGlobals(realm: Context): void {
  const getterOf = runInContext('"use strict"; (read) => () => read()', realm); // the getter itself must not lead here
  for (const name of Object.getOwnPropertyNames(globalThis).filter((each) => !(each in realm))) {
    const get = getterOf(() => {
      isSpoiled = true;
      return Reflect.get(globalThis, name);
    });
    Object.defineProperty(realm, name, { get, configurable: true });
  }
}

function openOutside(): Outside {
  let status: string | undefined;
  const report = throttled(() => post({ type: "progress", status }));
  return {
    onProgress(now = status) {
      status = now;
      report();
    },
    onLongLoop: (_, json) => post({ type: "loop", loop: JSON.parse(json) }),
    now: () => performance.now(),
  };
}

process.on("unhandledRejection", () => {}); // the page ignores them too
parentPort!.on("message", judge);
post({ type: "ready" });
