/** The globals of a loaded service: the simulated ones, the language's own, and nothing else of Node. */
import { compileFunction, runInNewContext } from "node:vm";
import { web } from "@lightcone/services";
import { compile, type CompileOptions, helperName } from "@lightcone/services/compile";
import {
  CustomEvent,
  Event,
  EventTarget,
  type Platform,
  running,
  unsupported,
} from "@lightcone/services/loader";
import { UtcDate, UtcIntl } from "./dates.ts";
import { Emitter, eventsName } from "./events.ts";
import { processWith } from "./process.ts";
import { timers } from "./timers.ts";

/** They give the same results everywhere, and return no promise. */
const harmless = ["atob", "btoa", "TextDecoder", "TextEncoder"];

/** Packages test for these classes with `instanceof`, so they exist, but cannot be made. */
const refused = ["Blob", "BroadcastChannel", "EventSource", "File", "MessageChannel", "WebSocket", "Worker"];

/** Packages try streams if the global object has them, so these are only local names. */
const streams = ["ReadableStream", "TransformStream", "WritableStream"];

const { compiled, ...simulated } = web;
const { stopAtBug } = compiled as { stopAtBug: (value: unknown) => void };

/** The names that a module gets besides the globals. */
const own = ["module", "exports", helperName, eventsName];

const refusing = (name: string) =>
  function () {
    unsupported(name, "It has fetch with texts as bodies, timers and its store.");
  };

/** Frameworks catch a handler's error, log it and answer with 500. A bug must still end the run. */
const consoleWith = (isQuiet: boolean) =>
  new Proxy(console, {
    get:
      (real, name) =>
      (...values: unknown[]) => {
        if (name === "error") values.forEach(stopAtBug);
        if (!isQuiet) Reflect.apply(Reflect.get(real, name) as () => void, real, values);
      },
  });

const consoles = { usual: consoleWith(false), quiet: consoleWith(true) };

/** It is a function, because Node loads its HTTP client when code first names `Headers`. */
const nodePlatform = () =>
  ({ Date: UtcDate, FormData, Headers, URL, URLSearchParams }) as unknown as Platform;

type Globals = Record<string, unknown>;

/** The globals that all nodes have in common. The first use makes them, because a new context takes a millisecond. */
let common: Globals | undefined;

function commonGlobals(): Globals {
  if (common !== undefined) return common;
  const language = runInNewContext("Object.getOwnPropertyNames(globalThis)") as string[];
  const kept = [...language, ...harmless].filter((name) => name !== "WebAssembly");
  common = {
    ...Object.fromEntries(kept.map((name) => [name, Reflect.get(globalThis, name)])),
    ...Object.fromEntries([...refused, "eval"].map((name) => [name, refusing(name)])),
    ...simulated,
    ...nodePlatform(),
    ...timers,
    CustomEvent,
    Event,
    EventTarget,
    Intl: UtcIntl,
  };
  return common;
}

/** The global object of one node. */
export function serviceGlobals(env: Readonly<Record<string, string>>, isQuiet = false): Globals {
  const global = { ...commonGlobals() };
  return Object.assign(global, {
    globalThis: global,
    global,
    self: global,
    process: processWith(env),
    console: isQuiet ? consoles.quiet : consoles.usual,
    Function: functionIn(global),
  });
}

/** Validators compile their schemas with `Function`, and older packages ask it for the global object. */
function functionIn(global: Globals): FunctionConstructor {
  const make = (texts: readonly string[]) => {
    const source = String(Function(...texts));
    const evaluate = evaluatorOf(`module.exports = ${source}`, { filename: "Function", siteOf: () => null });
    const module = { exports: () => {} };
    evaluate(global, module);
    return new Proxy(module.exports, {
      apply: (made, self, values) => Reflect.apply(made, self ?? global, values),
    });
  };
  return new Proxy(Function, { apply: (_, __, texts) => make(texts), construct: (_, texts) => make(texts) });
}

/** What Node has and a service lacks, such as "Buffer" and "process.exit". */
export function absentNames(): Set<string> {
  const global = serviceGlobals({});
  const absent = Object.getOwnPropertyNames(globalThis).filter(
    (name) => !(name in global) && !own.includes(name),
  );
  for (const [name, real] of Object.entries({ process, performance }))
    for (const member in real) if (!(member in (global[name] as object))) absent.push(`${name}.${member}`);
  return new Set(absent);
}

/** Compiles a CommonJS module, in which a local name hides each of the real globals. */
export function evaluatorOf(
  source: string,
  { filename, ...options }: Omit<CompileOptions, "isShared"> & { readonly filename: string },
): (global: Globals, module: { readonly exports: unknown }) => void {
  const { code } = compile(source, { ...options, isShared: false });
  const all = [...Object.getOwnPropertyNames(globalThis), ...Object.keys(serviceGlobals({}))];
  const names = [...new Set(all)].filter((name) => /^[a-z_$][\w$]*$/i.test(name) && !own.includes(name));
  // The inner function lets the module declare any of these names. In strict mode, `this` is never the real global object.
  const body = `(function () {"use strict";${code}\n}).call(exports)`;
  const evaluate = compileFunction(body, [...own, ...names], { filename });
  return (global, module) => {
    running("A loaded module").platform ??= nodePlatform();
    evaluate(
      module,
      module.exports,
      compiled,
      Emitter,
      ...names.map((name) => (streams.includes(name) ? refusing(name) : global[name])),
    );
  };
}
