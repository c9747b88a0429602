/** Notices the variables that the user's files miss in `process.env`, because a fallback such as localhost hides them. */
import { getCallSites } from "node:util";
import type { Places } from "./places.ts";

type Variables = Record<string, string>;

/** Gives a node's `process` its own `env`, and returns it. */
export type DefineEnv = (process: object) => object;

/** Not `then`, `toJSON` and the like, which code looks for in any object. */
const isVariable = (key: string | symbol): key is string =>
  typeof key === "string" && /^[A-Z][A-Z\d_]*$/.test(key);

export function watchVariables(given: Readonly<Variables>, { filename, siteOf }: Places) {
  const unset = new Set<string>();
  const advised = new WeakSet<Error>();

  const watch = (env: Variables) =>
    new Proxy(env, {
      get(_, key) {
        if (isVariable(key) && !(key in env)) unset.add(key);
        return Reflect.get(env, key) as unknown;
      },
    });

  /** Packages look for variables of their own, such as DEBUG. They count only if the user has handed over `env`, as to a schema. */
  const defineEnv: DefineEnv = (process) => {
    let env = { ...given };
    let watched = watch(env);
    return Object.defineProperty(process, "env", {
      enumerable: true,
      configurable: true,
      get() {
        const caller = getCallSites(2, { sourceMap: false })[1];
        return caller?.scriptName === filename && siteOf(caller.lineNumber) !== null ? watched : env;
      },
      set(other: Variables) {
        env = other;
        watched = watch(other);
      },
    });
  };

  /** For an error that ends the run. */
  function addAdvice(error: unknown): void {
    if (!(error instanceof Error) || unset.size === 0 || advised.has(error)) return;
    advised.add(error);
    const names = [...unset].sort().join(", ");
    const advice = `The module found no ${names} in process.env. If that is the cause, use the option env of loadService.`;
    Reflect.set(error, "message", `${error.message.replace(/\.?$/, ".")} ${advice}`);
  }

  return { defineEnv, addAdvice };
}
