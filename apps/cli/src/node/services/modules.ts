/** The modules of Node that a loaded service can import. Apart from `events`, they offer only what its globals can do. */
import nodeBuffer from "node:buffer";
import nodeCrypto from "node:crypto";
import nodeTimers from "node:timers/promises";
import { web } from "@lightcone/services";
import { unsupported } from "@lightcone/services/loader";
import { Buffer } from "./buffer.ts";
import { abortErrorOf, Emitter } from "./events.ts";
import { replaceIt } from "./missing.ts";

/** The name under which a bundle finds the modules. */
export const modulesName = "lightcone$modules";

type TimerOptions = { readonly signal?: AbortSignal };

const wait = (ms?: number, value?: unknown, { signal }: TimerOptions = {}) =>
  new web.Promise((resolve, reject) => {
    if (signal?.aborted) return reject(abortErrorOf(signal));
    const timer = web.setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    }, ms);
    function abort() {
      web.clearTimeout(timer);
      reject(abortErrorOf(signal));
    }
    signal?.addEventListener("abort", abort);
  });

/** Adds the other exports of the real module. A function ends the run when it is called, and a value when it is read. */
function partOf(module: string, real: object, offered: object): object {
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(real))) {
    if (name in offered) continue;
    const refuse = function () {
      unsupported(`${name} of node:${module}`, replaceIt);
    };
    if (typeof value === "function") Reflect.set(offered, name, refuse);
    else Object.defineProperty(offered, name, { get: refuse });
  }
  return offered;
}

export const modules: Readonly<Record<string, object>> = {
  buffer: partOf("buffer", nodeBuffer, { Buffer, atob, btoa }),
  crypto: partOf("crypto", nodeCrypto, { ...web.crypto, webcrypto: web.crypto }),
  events: Emitter,
  "timers/promises": partOf("timers/promises", nodeTimers, {
    setTimeout: wait,
    setImmediate: (value?: unknown, options?: TimerOptions) => wait(0, value, options),
  }),
};
