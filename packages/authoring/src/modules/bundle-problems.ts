/** Turns the errors of the bundler into problems in the author's own files. */
import { isBuiltin } from "node:module";
import { resolve } from "node:path";
import type { Message } from "esbuild";
import type { Problem } from "../course/problem.ts";
import { inBrowser, notImportable, packageOf, type Words } from "../types/import-advice.ts";
import type { ModuleFiles } from "../course/module-files.ts";
import type { Seen } from "./own-files.ts";
import { findPackage } from "./packages.ts";

type Context = {
  readonly files: ModuleFiles;
  readonly seen: Seen;
  /** The errors of bundling only this package. */
  errorsIn(specifier: string): Promise<readonly Message[]>;
};

/** A package with many errors is one problem, at its first import. */
export async function problemsOfFailure(errors: readonly Message[], context: Context): Promise<Problem[]> {
  const { files } = context;
  const own = errors.map((error) => ownProblem(error, context));
  const problems = [
    ...own.filter((problem) => problem !== null),
    ...(own.includes(null) ? await inPackages(context) : []),
  ];
  if (problems.length > 0) return problems;
  // For example, a file is unreadable, or package.json is not JSON.
  const [{ text, location }] = errors as [Message];
  const place = location === null ? "" : ` (${location.file}:${location.line})`;
  const file = files.nameOf([...files.entries.values()][0]!);
  return [
    {
      file,
      line: 1,
      column: 1,
      message: `the modules cannot be bundled: ${text}${place}`,
      hint: "Correct that file.",
    },
  ];
}

const unresolved = ({ text }: Message) => /^Could not resolve "(.*)"$/.exec(text)?.[1] ?? null;

function ownProblem(error: Message, { files, seen }: Context): Problem | null {
  const { location } = error;
  const detail = (error.detail instanceof Error ? undefined : error.detail) as Words | Problem | undefined;
  if (detail !== undefined && "file" in detail) return detail;
  const path = resolve(files.folder, location?.file ?? "");
  if (location === null || !seen.texts.has(path)) return null;
  const column = Buffer.from(location.lineText).subarray(0, location.column).toString().length + 1; // it counts bytes
  return {
    file: files.nameOf(path),
    line: location.line,
    column,
    ...(detail ?? describeBundleError(error, files)),
  };
}

function describeBundleError(error: Message, { folder }: ModuleFiles): Words {
  const specifier = unresolved(error);
  if (specifier !== null) return notImportable(specifier, findPackage(packageOf(specifier), folder) !== null);
  if (error.text.startsWith("Top-level await"))
    return {
      message: "a module cannot use `await` outside a function",
      hint: "Remove it: cells and their modules are synchronous.",
    };
  const meant = error.notes.find(({ text }) => text.startsWith("Did you mean"));
  return { message: error.text, hint: meant?.text ?? "Correct the code." };
}

async function inPackages({ files, seen, errorsIn }: Context): Promise<Problem[]> {
  const problems = new Map<string, Problem>();
  const keyOf = ({ importer, specifier }: Seen["imports"][number]) => `${importer} ${specifier}`;
  for (const { importer, specifier } of seen.imports.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))) {
    const name = packageOf(specifier);
    if (problems.has(name)) continue;
    const errors = (await errorsIn(specifier)).filter(
      ({ location }) => location?.file !== "<stdin>" && location?.file !== "../package.json",
    );
    if (errors.length === 0) continue;
    const text = seen.texts.get(importer)!;
    const before = text
      .slice(0, Math.max(0, text.replaceAll("'", '"').indexOf(`"${specifier}"`)))
      .split("\n");
    const place = { file: files.nameOf(importer), line: before.length, column: before.at(-1)!.length + 1 };
    problems.set(name, { ...place, ...aboutPackage(name, errors) });
  }
  return [...problems.values()];
}

function aboutPackage(name: string, errors: readonly Message[]): Words {
  const missing = errors.map(unresolved).filter((specifier) => specifier !== null);
  const ofNode = missing.find(isBuiltin);
  if (ofNode !== undefined)
    return {
      message: `the package \`${name}\` needs Node: it imports \`${ofNode}\``,
      hint: `${inBrowser} Choose a package that works in browsers.`,
    };
  if (missing.length > 0)
    return {
      message: `the package \`${name}\` imports \`${missing[0]}\`, which is not installed`,
      hint: "Run `npm install`. If that does not help, install the missing package too.",
    };
  return {
    message: `cells cannot use the package \`${name}\`: ${errors[0]!.text}`,
    hint: "Choose a package that consists of synchronous JavaScript.",
  };
}
