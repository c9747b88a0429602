/** The thread of `lab check`. Each stage runs in a new realm, with the same script as in `grade`. */
import { setImmediate } from "node:timers";
import { pathToFileURL } from "node:url";
import { type Context, constants, createContext, runInContext, Script } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import type { CellResult, Library } from "@lightcone/cells/runtime";
import type { Outside } from "../contained/answer-realm.ts";
import { loadLazyGlobals } from "../execute/lazy-globals.ts";
import type { FromThread, ToThread } from "../execute/messages.ts";
import { loopListenerOf, throttled } from "../execute/progress.ts";
import type { FullRequest } from "../execute/with-modules.ts";

const post = (message: FromThread) => parentPort!.postMessage(message);

/** Realms share the compiled form of a script, but none of its values. */
const scripts = new Map<string, Script>();

/** Whether a stage has had an object of this realm, in which it could leave something for the next one. */
let isSpoiled = false;

type Judge = (json: string, outside: Outside) => string;

async function judge({ request, realmScript }: ToThread): Promise<void> {
  const run = realmScript === undefined ? null : judgeInNewRealm(realmScript);
  if (run === null) return judgeInThisRealm(request);
  post({ type: "progress" }); // the time for loading the library does not count as time of the answer
  finish(JSON.parse(run(JSON.stringify(request), openOutside())));
}

const finish = (result: CellResult) => post({ type: "done", attempt: { result, pending: null }, isSpoiled });

/** Null if the library needs more than the language to load, such as `URL`. */
function judgeInNewRealm(realmScript: string): Judge | null {
  // The promises of such a realm continue only after a script in it, so those of the answer never do.
  const realm = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: "afterEvaluate" });
  try {
    if (!scripts.has(realmScript)) scripts.set(realmScript, new Script(realmScript));
    scripts.get(realmScript)!.runInContext(realm);
    const run: Judge = runInContext("takeJudge({ isWhole: true })", realm);
    lendGlobals(realm);
    return run;
  } catch {
    return null;
  }
}

/** Works with every library, but is slower, because the next stage needs a new thread. */
async function judgeInThisRealm(request: FullRequest): Promise<void> {
  isSpoiled = true;
  loadLazyGlobals();
  const { executeChain } = await import("@lightcone/cells/runtime");
  const { loadEntryPoints } = await import("../execute/load-entry-points.ts");
  const loaded = (await import(pathToFileURL(workerData as string).href)) as { library: Library };
  const library = await loadEntryPoints(loaded.library, request);
  post({ type: "progress" });
  const { onProgress } = openOutside();
  const result = executeChain(request, {
    library,
    realm: globalThis,
    isDisposable: true,
    onProgress: (_, status) => onProgress(status),
    loopListener: loopListenerOf(post),
  });
  finish(result); // before any promise of the answer continues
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
parentPort!.on("message", (asked: ToThread) => {
  judge(asked).catch((cause: unknown) =>
    setImmediate(() => {
      throw cause;
    }),
  ); // ends the thread, with the reason
});
post({ type: "ready" });
