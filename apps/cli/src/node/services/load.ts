/** Loads a module of the user's project as a service. Each node evaluates the bundle anew, so it has its own variables. */
import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { foldConstants } from "@lightcone/cells/fold-constants";
import type { Service, ServiceContext } from "@lightcone/services";
import { placeInStack } from "@lightcone/services/compile";
import { writtenTimes } from "@lightcone/services/loader";
import { Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { bundleService } from "./bundle.ts";
import { evaluatorOf, globalsFor } from "./globals.ts";
import { placesIn } from "./places.ts";
import { listWrittenTimes } from "./written-times.ts";
import { watchVariables } from "./variables.ts";

export type LoadServiceOptions = {
  /** The export that is the service. Default "default". */
  readonly export?: string;
  /** What the module finds in `process.env`, where `NODE_ENV` is "test" by default. The real environment is hidden. */
  readonly env?: Readonly<Record<string, string>>;
  /** Whether its console prints nothing. */
  readonly quiet?: boolean;
};

/**
 * Bundles a module with its npm packages, and compiles it for the simulator. The module exports an object with `fetch`, such as
 * a Hono app, or a function that starts a node. A relative path begins at the working directory.
 *
 * Packages are bundled in their form for browsers. Besides the simulated names, a module has `console`, `TextEncoder`,
 * `TextDecoder`, `atob`, `btoa`, `Buffer`, `FormData`, `EventTarget`, `CustomEvent`, `setImmediate`, `node:events`, parts of
 * `node:crypto` and `node:timers/promises`, and a `process` with `env`, `nextTick`, `hrtime` and `on`. `URL`, `URLSearchParams`,
 * `Headers` and `Date` are Node's own. Using another of Node's globals ends the run; a package may catch that error, and the
 * verdict then names the global. A bug that a framework catches still ends the run if it is passed to `console.error` and the
 * status 500 follows, as in Hono.
 */
export async function loadService(
  file: string | { readonly href: string },
  options: LoadServiceOptions = {},
): Promise<Service> {
  const rules = { export: "text", env: "object", quiet: "flag" } as const;
  checkedOptions("loadService", options, rules);
  const exported = options.export ?? "default";
  const env = { NODE_ENV: "test", ...options.env };
  const path = pathOf(file);
  const bundle = await bundleService(path, env.NODE_ENV);
  const { addPlace, listOwnLines, ...places } = placesIn(bundle);
  const { evaluate, freeNames } = evaluatorOf(bundle.code, places);
  const { defineEnv, addAdvice } = watchVariables(env, places);
  const makeGlobals = globalsFor(freeNames, { defineEnv, isQuiet: options.quiet });

  const service = (context: ServiceContext) => {
    const module = { exports: {} as Record<string, unknown> };
    evaluate(makeGlobals(), module);
    const value = module.exports[exported];
    if (typeof (Object(value) as { fetch?: unknown }).fetch === "function") return value as never;
    if (typeof value === "function") return (value as Service)(context);
    const names = Object.keys(module.exports).join(", ") || "nothing";
    throw new Mistake(
      `${relative(".", path)} has no service as its export "${exported}"; it exports ${names}. Export an object with fetch, or a function that starts the node.`,
    );
  };
  function explain(error: unknown): void {
    addPlace(error);
    addAdvice(error);
  }
  const timesMs = listWrittenTimes(listOwnLines(foldConstants(bundle.code)).join("\n"), env);
  return Object.assign(service, { [placeInStack]: explain, [writtenTimes]: timesMs });
}

function pathOf(file: unknown): string {
  const address = typeof file === "string" ? file : (Object(file) as { href?: unknown }).href;
  if (typeof address !== "string")
    throw new Mistake(
      'loadService needs the path or the URL of a module, such as new URL("./app.ts", import.meta.url). Do not import the module yourself.',
    );
  return address.startsWith("file:") ? fileURLToPath(address) : resolve(address);
}
