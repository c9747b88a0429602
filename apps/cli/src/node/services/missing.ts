/** What happens if a loaded service needs a global that it lacks: the run ends, or the verdict names it. */
import { type Access, type FreeName, runningIfAny, unsupported } from "@lightcone/services/loader";
import { asWritten, isOwn, type Places } from "./places.ts";

export type Globals = Record<string, unknown>;

export const replaceIt = "Put it behind an interface, and pass in a replacement.";

/** Packages try streams if the global object has them, so these are only local names. */
const streams = ["ReadableStream", "TransformStream", "WritableStream"];

export const refusing = (name: string) =>
  function () {
    unsupported(name, "It has fetch with texts as bodies, timers and its store.");
  };

/** Such as "process.exit", also for `globalThis.process.exit`. */
export const nameIn = ({ path }: Access): string =>
  path.join(".").replace(/^(?:globalThis|global|self)\./, "");

/** Adds a sentence about the running node to the verdict. */
function note(words: string): void {
  const process = runningIfAny();
  process?.run.count("errors", `${process.name} ${words}`);
}

const at = (place: string | null) => (place === null ? "" : ` at ${place}`);

/** Correct code may try these names to find out where it runs. */
const ofOtherPlatforms = ["window", "document", "localStorage", "sessionStorage", "Bun", "Deno"];

/** For a name that Node lacks too. In the user's own files, it is usually a typo. */
function throwUndefined(name: string, place: string | null): never {
  const message = `${name} is not defined`;
  if (place !== null && isOwn(place) && !ofOtherPlatforms.includes(name)) {
    const advice = `An undefined name ends the run, even inside try. Give it a value, or test for it with typeof ${name}`;
    runningIfAny()?.stop(new ReferenceError(`${message}. ${advice}`));
  }
  note(`found no ${name}${at(place)}`);
  throw new ReferenceError(message);
}

/** For a name or a member that only Node has. The service may have defined it by now. */
function checkAccess(global: Globals, access: Access, place: string | null): void {
  const { path, kind } = access;
  if (kind === "typeof" || kind === "write") return;
  if (path.reduce<unknown>((value, key) => (value as Globals | undefined)?.[key], global) !== undefined)
    return;
  const what = `${nameIn(access)}, which is not simulated`;
  const isUsers = place !== null && isOwn(place);
  if (isUsers && (kind === "use" || path.length === 1)) unsupported(what, replaceIt);
  // Packages read many members only to find out where they run.
  if (!isUsers && kind === "read" && path.length > 1) return;
  note(`found no ${nameIn(access)}${at(place)}, because it is not simulated`);
  if (kind === "use") throw new ReferenceError(`A service cannot use ${what}. ${replaceIt}`);
}

/** A name that may be missing, with only its accesses to what Node alone has. */
export type Doubtful = FreeName & { readonly isProbe: boolean; readonly place: string | null };

/** Reads and assigns the doubtful names of a module, by their indexes. */
export const checkedNames = (global: Globals, doubtful: readonly Doubtful[]): object =>
  new Proxy(global, {
    get(_, index) {
      const { name, accesses, isProbe, place } = doubtful[Number(index)]!;
      if (streams.includes(name)) return global[name] ?? refusing(name);
      if (!(name in global) && accesses.length === 0 && !isProbe) throwUndefined(name, place);
      for (const access of accesses) checkAccess(global, access, place);
      return global[name];
    },
    set(_, index, value) {
      const { name, accesses, place } = doubtful[Number(index)]!;
      if (!(name in global) && accesses.length === 0) throwUndefined(name, place);
      return Reflect.set(global, name, value);
    },
  });

const packageAt = (place: string | null) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(place ?? "")?.[1];

/**
 * Returns the function that sees each caught error and each rejection. Only a `TypeError` shows a misspelled method, or a missing
 * value that has passed through a variable. A package may also need `XMLHttpRequest` only because it was bundled for browsers.
 */
export function errorWatcher(names: readonly FreeName[], { placeOf, placesInStack }: Places) {
  const forBrowsers = names
    .filter(({ name }) => name === "XMLHttpRequest")
    .flatMap(({ line }) => packageAt(placeOf(line)) ?? []);
  const seen = new WeakSet<Error>();
  return (error: unknown): void => {
    if (!(error instanceof TypeError) || seen.has(error)) return;
    if (!/is not a (?:function|constructor)|properties of undefined/.test(error.message)) return;
    seen.add(error);
    Reflect.set(error, "message", asWritten(error.message));
    const places = placesInStack(error);
    const name = forBrowsers.find((one) => places.map(packageAt).includes(one));
    const clue = name ? `, and ${name} looks for XMLHttpRequest, which is not simulated` : "";
    note(`ran into “${String(error).slice(0, 200)}”${at(places[0] ?? null)}${clue}`);
  };
}
