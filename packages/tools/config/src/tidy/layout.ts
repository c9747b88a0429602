/** Checks the places and names of files. */
import type { File } from "../workspace.ts";

const required = [
  ...["package.json", "package-lock.json", "nx.json", "tsconfig.base.json"],
  ...["apps", "packages", "content", "docs"],
  ...["README.md", "CONTRIBUTING.md", "LICENSE"],
];
const allowed = [...required, "CHANGELOG.md", "SECURITY.md", "project.json", "vitest.config.ts"];

/** The top level has exactly the agreed files and folders, plus dot-files, except a second lint configuration. */
export function topLevelProblems(files: readonly File[]): string[] {
  const found = new Set(files.map(({ path }) => path.split("/")[0] ?? ""));
  const extra = [...found].filter((name) => !allowed.includes(name) && !/^\.(?!eslintrc)/.test(name));
  const missing = required.filter((name) => !found.has(name));
  return [
    ...extra.map(
      (name) => `${name}: not allowed at the top level; move it to apps, packages, content or docs`,
    ),
    ...missing.map((name) => `${name}: missing from the top level`),
  ];
}

const kebab = /^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9]+(-[a-z0-9]+)*)*$/;
/** Names that tools or conventions require: documents in capitals, dot-files, routes and headers of the site. */
const conventional = /^(README\.md|SPEC\.md|LICENSE(\.\w+)?|\..+|\[.+\]|\(.+\)|_headers|__snapshots__)$/;

/** Files and folders are kebab-case. */
export function kebabProblems(files: readonly File[]): string[] {
  return named(files, (name) => !kebab.test(name) && !conventional.test(name)).map(
    (path) => `${path}: the name is not in kebab-case`,
  );
}

const vague = new Set(["util", "utils", "helper", "helpers", "common", "manager", "service", "misc"]);

/** No name is as general as `utils`. `service-worker` is allowed, because it is the browser's term. */
export function vagueProblems(files: readonly File[]): string[] {
  const isVague = (name: string) =>
    name
      .replace("service-worker", "")
      .split(/[-.]/)
      .some((word) => vague.has(word));
  // The recordings of a guide are named after its headings, which are English phrases.
  const chosen = files.filter(({ path }) => !path.startsWith("docs/recorded/"));
  return named(chosen, isVague).map((path) => `${path}: a vague name; name its topic`);
}

/** The paths of all files and folders in the projects whose last name passes `test`, each once. */
function named(files: readonly File[], test: (name: string) => boolean): string[] {
  const found = new Set<string>();
  for (const { path } of files) {
    const names = path.split("/");
    if (names.length < 2 || names[0]?.startsWith(".")) continue;
    names.forEach((name, index) => {
      if (test(name)) found.add(names.slice(0, index + 1).join("/"));
    });
  }
  return [...found];
}
