/** The installed packages that modules use. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

export type Package = { readonly folder: string; readonly name: string; readonly version: string };

/** The license of a package, for the page of licenses. */
export type Notice = Omit<Package, "folder"> & { readonly license: string; readonly text: string };

type Named = string | { readonly name?: string; readonly type?: string };
type Manifest = Partial<
  Record<"name" | "version", string> &
    Record<"license" | "author", Named> &
    Record<"dependencies" | "devDependencies", Record<string, string>> & { licenses: readonly Named[] }
>;

/** Empty if the folder has no readable manifest. */
function manifestIn(folder: string): Manifest {
  try {
    return { ...(JSON.parse(readFileSync(join(folder, "package.json"), "utf8").trim()) as Manifest) };
  } catch {
    return {};
  }
}

const foldersFrom = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))];

function packageIn(folder: string): Package {
  const { name = basename(folder), version = "0.0.0" } = manifestIn(folder);
  return { folder, name, version };
}

/** The package that code in a folder imports by this name; null if it is not installed. */
export function findPackage(name: string, from: string): Package | null {
  const folder = foldersFrom(from)
    .map((each) => join(each, "node_modules", name))
    .find(existsSync);
  return folder === undefined ? null : packageIn(folder);
}

/** The package that contains a file. A linked package is not in `node_modules`. */
export function packageAround(file: string): Package {
  const installed = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+(?=[\\/])/.exec(file)?.[0];
  return packageIn(
    installed ?? foldersFrom(dirname(file)).find((folder) => manifestIn(folder).name) ?? dirname(file),
  );
}

/**
 * The value in `dependencies` with which a reader gets the same package; null if it is not installed. A package from git or from a
 * folder keeps its address, without a password, because the registry may have another package of that name.
 */
export function requirementOf(name: string, from: string): string | null {
  const found = findPackage(name, from);
  if (found === null) return null;
  const asked = foldersFrom(from)
    .map(manifestIn)
    .map(({ dependencies, devDependencies }) => dependencies?.[name] ?? devDependencies?.[name])
    .find((each) => each !== undefined);
  if (asked?.startsWith("npm:")) return `npm:${found.name}@${found.version}`;
  return asked?.includes("/") || asked?.startsWith("file:")
    ? asked.replace(/(https?:\/\/)[^/]*@/, "$1")
    : found.version;
}

/** The licenses of the packages that contain these files. */
export function noticesOf(files: readonly string[]): Notice[] {
  const packages = new Map(files.map(packageAround).map((each) => [`${each.name} ${each.version}`, each]));
  return [...packages.keys()].sort().map((key) => noticeOf(packages.get(key)!));
}

function noticeOf({ folder, name, version }: Package): Notice {
  const { license, licenses, author } = manifestIn(folder);
  const labelOf = (named?: Named) => (typeof named === "string" ? named : (named?.type ?? named?.name));
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter(
      (file) =>
        file.isFile() && /^(?:mit-|un)?(?:licen[cs]e|copying|notice|third[-_]?party)/i.test(file.name),
    )
    .map((file) => readFileSync(join(folder, file.name), "utf8").trim());
  const without = `The package contains no license file.${labelOf(author) ? ` Its author is ${labelOf(author)}.` : ""}`;
  return {
    name,
    version,
    license: labelOf(license ?? licenses?.[0]) ?? "not stated",
    text: texts.join("\n\n") || without,
  };
}
