/** Runs the course's own modules. They run again for each chain, in the realm of its cells, so no run sees the state of another one. */
import { freezeDeeply } from "./freeze.ts";
import type { Exports, Script } from "./library.ts";
import type { PreparedRealm } from "./realm/prepare-realm.ts";
import type { Realm } from "./realm/realm.ts";
import { defineProperty, createDataDescriptor } from "./primordials.ts";
import { absentGlobals } from "./realm/absent.ts";
import { type Bindings, compileScriptForServices } from "./services.ts";

type Context = {
  readonly realm: Realm;
  readonly entryPoints: Readonly<Record<string, Exports>>;
  readonly scripts: Readonly<Record<string, Script>>;
  readonly bindings: Bindings | null;
};

/** Returns a function that gives the exports of a module, and throws what the module throws. Each script runs at most once. */
export function openScripts(
  prepared: PreparedRealm,
  { realm, entryPoints, scripts, bindings }: Context,
): (name: string) => Exports {
  const modules = new Map<string, { exports: Exports }>();
  const loadExports = (name: string, date: unknown): Exports => {
    if (Object.hasOwn(entryPoints, name)) return entryPoints[name]!;
    if (!Object.hasOwn(scripts, name)) throw new Error(`There is no module "${name}" for cells.`);
    if (!modules.has(name)) {
      const module = { exports: {} };
      // As a method, it would get all scripts as `this`.
      const script =
        bindings === null ? scripts[name]! : compileScriptForServices(scripts[name]!, bindings, realm);
      modules.set(name, module);
      script(module, (other) => loadExports(other, date), date);
      prepared.seed("module", 0);
    }
    return modules.get(name)!.exports;
  };
  return (name) => {
    try {
      prepared.seed("module", 0); // the constants of a module are the same for all cells
      const exports = { ...(loadExports(name, allowProbes(realm))["default"] as Exports) };
      freezeDeeply([exports], prepared.intrinsics, (value) => isData(value, realm));
      return exports;
    } finally {
      prepared.restore();
    }
  };
}

/** Only data is frozen. Packages keep caches in their functions and instances, and assign to properties of their prototypes. */
const isData = (value: object, { Object: object }: Realm): boolean =>
  Array.isArray(value) ||
  value instanceof Map ||
  value instanceof Set ||
  [null, object.prototype, Object.prototype].includes(Reflect.getPrototypeOf(value));

/**
 * While packages load, they look for features: `typeof setTimeout`, `root.Date.now`. In a prepared realm, looking throws. This
 * function makes the absent globals undefined until the realm is restored. No package expects that of `Date`, so that becomes a
 * class that throws when it is used. Only `Date.now()` works and is always 0, because lodash calls it while it
 * loads. Returns this class.
 */
function allowProbes(realm: Realm): unknown {
  function refuse(): never {
    throw new realm.ReferenceError(`There is no Date here: ${absentGlobals.get("Date")}`);
  }
  const date = Object.assign(refuse, { now: () => 0, parse: refuse, UTC: refuse });
  for (const name of absentGlobals.keys())
    defineProperty(realm, name, createDataDescriptor(name === "Date" ? date : undefined));
  return date;
}
