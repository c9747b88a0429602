/** Checks that the imports between the folders of a package point one way. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

/** A module, with its path from the package's folder `src`. */
export type Source = { readonly path: string; readonly text: string };

/** The modules in a folder, without tests, which may import anything. */
export function readSources(folder: string): Source[] {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /(?<!\.test|\.test-d)\.tsx?$/.test(path));
  if (paths.length === 0) throw new Error(`${folder} has no sources`);
  return paths.map((path) => ({ path, text: readFileSync(join(folder, path), "utf8") }));
}

/** The modules that a formatted text imports or exports from. */
export function findImports(text: string) {
  const find = (form: RegExp) => [...text.matchAll(form)].map(([, name = ""]) => name);
  return {
    atOnce: find(/^(?:import|export) (?!type )(?:[^;"]* from )?"([^"]+)"(?:;| with )/gm),
    types: find(/^(?:import|export) type [^;"]* from "([^"]+)";/gm),
    onDemand: find(/\bimport\(\s*"([^"]+)"/g),
  };
}

/**
 * `folders` go from the bottom to the top. Among them, "." stands for the files in no folder, unless the list names the file.
 * With `allowsOnDemand`, a module may load a higher one on demand, and import its types.
 */
export function orderProblems(
  { path, text }: Source,
  folders: readonly string[],
  { allowsOnDemand = false } = {},
): string[] {
  const height = (file: string) =>
    folders.indexOf(file.includes("/") || folders.includes(file) ? file.replace(/\/.*/, "") : ".");
  if (height(path) < 0) return [`${path}: add its folder to the list in this test, and to the README`];
  const { atOnce, types, onDemand } = findImports(text);
  const checked = allowsOnDemand
    ? [...atOnce, ...types.filter((name) => !onDemand.includes(name))]
    : [...atOnce, ...types, ...onDemand];
  return checked
    .filter((name) => name.startsWith(".") && height(posix.join(posix.dirname(path), name)) > height(path))
    .map((name) => `${path} imports ${name} from a higher folder: move it up, or what it needs down`);
}
