/** A contained process may read no file, so it gets all its code as text. */
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import type { Library } from "@lightcone/cells/runtime";
import { build, type BuildOptions } from "esbuild";
import { builtFile, builtModule } from "../built/built.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import { mayUse, type FullRequest } from "../execute/with-modules.ts";
import { realmScript, type Bundle } from "./realm-script.ts";

/** Gives the code for a request, or rejects with a `LibraryError`. Requests with the same imports share their code. */
export function openBundles(library: string): (request: FullRequest) => Promise<Bundle> {
  const scriptFor = realmScriptsOf(library);
  let program: Promise<string> | undefined;
  return async (request) => {
    try {
      const realm = await scriptFor(request, await entryPointsOf(library));
      return { realm, program: await (program ??= processCode()) };
    } catch (cause) {
      return refuseLibrary(cause);
    }
  };
}

/** `web-globals.ts` has only simple versions of these. A module of the course may contain a package that needs more. */
const needsWebGlobals = ({ scripts = {} }: FullRequest): boolean =>
  Object.values(scripts).some(({ code }) => /\b(TextEncoder|TextDecoder|structuredClone)\b/.test(code));

/**
 * Gives only the script of the realm, or undefined if the request needs Node, as when the library imports one of its modules.
 * @throws {LibraryError} if the library does not load.
 */
export async function openRealmScripts(library: string) {
  const names = await entryPointsOf(library).catch(refuseLibrary);
  const scriptFor = realmScriptsOf(library);
  return async (request: FullRequest) =>
    needsWebGlobals(request) ? undefined : scriptFor(request, names).catch(() => undefined);
}

function refuseLibrary(cause: unknown): never {
  throw new LibraryError((cause as Error).message, { cause });
}

function realmScriptsOf(library: string) {
  const realms = new Map<string, Promise<string>>();
  return (request: FullRequest, names: readonly string[]): Promise<string> => {
    const entryPoints = names.filter((name) => mayUse(request, name));
    const realm =
      realms.get(entryPoints.join()) ??
      realmCode(library, entryPoints).then((code) => realmScript(code, entryPoints));
    realms.set(entryPoints.join(), realm);
    return realm;
  };
}

/** The code for every possible request, for a computer without a compiler. */
export async function wholeBundle(library: string) {
  const entryPoints = await entryPointsOf(library);
  return { entryPoints, code: await realmCode(library, entryPoints), program: await processCode() };
}

async function bundled(options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({
    bundle: true,
    minifyWhitespace: true,
    tsconfigRaw: {},
    logLevel: "silent",
    ...options,
    write: false,
  });
  return outputFiles[0]!.text;
}

/** The program of the process. Only strict functions are hidden from the stack traces of an answer. */
const processCode = async (): Promise<string> =>
  `"use strict";${await bundled({ entryPoints: [builtFile("answer-process")], platform: "node", format: "iife" })}`;

/** The modules of the library that a chain may import. No other name in an answer is ever looked up on the disk. */
async function entryPointsOf(path: string): Promise<readonly string[]> {
  const { library } = (await import(pathToFileURL(path).href)) as { library?: Library };
  if (library === undefined) throw new Error("it does not export `library`");
  return library.load === undefined ? [] : [...(library.names ?? []), ...(library.namesForTests ?? [])];
}

/** The script for the realm of an answer: the runtime, the library, and some of its modules. */
async function realmCode(library: string, entryPoints: readonly string[]): Promise<string> {
  const quoted = JSON.stringify;
  const openers = entryPoints.map((name) => `${quoted(name)}: () => import(${quoted(builtModule(name))})`);
  const contents = `
    import { offerJudge } from ${quoted(builtFile("answer-realm"))};
    offerJudge(async () => {
      const openers = { ${openers.join()} };
      const { library } = await import(${quoted(library)});
      await library.load?.(wantedEntryPoints, (name) => openers[name]());
      return library;
    });`;
  return bundled({
    stdin: { contents, resolveDir: dirname(library) },
    format: "esm",
    supported: { "dynamic-import": false }, // the realm can load no file
  });
}
