/** Checks pinned versions, the oldest Node, and that the lockfile works with any registry. */
import type { File } from "../workspace.ts";
import { manifests } from "./manifests.ts";

/** Versions that work together. Change them together and on purpose, never through a tag such as `latest`. */
export const pins: readonly { readonly name: RegExp; readonly version: RegExp; readonly why: string }[] = [
  {
    name: /^typescript$/,
    version: /^6\.0\.\d+$/,
    why: "7 lacks the JavaScript API that Nx and the editors use",
  },
  {
    name: /^typescript-native$/,
    version: /^npm:typescript@7\.0\.\d+$/,
    why: "7.1 leaves destructured exports in the declarations, and API Extractor cannot read them",
  },
  { name: /^nx$/, version: /^24\.2\.1$/, why: "the test of the caches imports its internal modules" },
  { name: /^next$/, version: /^16\.5\.3$/, why: "tested with this React" },
  { name: /^(react|react-dom)$/, version: /^19\.3\.1$/, why: "tested with this Next" },
  { name: /^monaco-editor$/, version: /^0\.58\.0$/, why: "its module paths move between versions" },
  {
    name: /^(mermaid|@mermaid-js\/.+)$/,
    version: /^13\.0\.0$/,
    why: "each plugin needs exactly the version of Mermaid that it was released with",
  },
  { name: /^katex$/, version: /^0\.19\.16$/, why: "the root's package.json overrides it with this version" },
  { name: /^zod$/, version: /^4\./, why: "the schemas are written for 4" },
  { name: /^oxlint$/, version: /^1\.101\.0$/, why: "its API for plugins may change in any version" },
  { name: /^@types\/node$/, version: /^\^26\./, why: "the types must match the oldest supported Node" },
];

/** A pinned dependency has its pinned version. Each dependency has the same version in every project. */
export function pinProblems(files: readonly File[]): string[] {
  const seen = new Map<string, { version: string; folder: string }>();
  return [...manifests(files)].flatMap(([folder, manifest]) => {
    const { dependencies, devDependencies, peerDependencies } = manifest;
    return Object.entries({ ...peerDependencies, ...devDependencies, ...dependencies }).flatMap(
      ([name, version]) => {
        const where = `${folder}/package.json: ${name} ${version}`;
        if (name.startsWith("@lightcone/"))
          return version === "*" ? [] : [`${where}; write "*" for a project of this workspace`];
        const pin = pins.find((candidate) => candidate.name.test(name));
        if (pin && !pin.version.test(version))
          return [`${where}, but ${pin.version.source} is pinned: ${pin.why}`];
        const first = seen.get(name) ?? { version, folder };
        seen.set(name, first);
        return first.version === version ? [] : [`${where}, but ${first.version} in ${first.folder}`];
      },
    );
  });
}

/** `.nvmrc` names the Node that package.json requires. */
export function nodeProblems(files: readonly File[]): string[] {
  const text = (path: string) => files.find((file) => file.path === path)?.text ?? "";
  const required = />=(\d+)/.exec(JSON.parse(text("package.json")).engines?.node ?? "")?.[1];
  return text(".nvmrc").trim() === required
    ? []
    : [`.nvmrc: should be ${required}, the Node that package.json requires`];
}

/** The lockfile names no registry, so that each clone can use its own. */
export function lockProblems(files: readonly File[]): string[] {
  const lock = files.find(({ path }) => path === "package-lock.json");
  if (!lock) return ["package-lock.json: missing"];
  const packages: Record<string, { resolved?: string }> = JSON.parse(lock.text).packages;
  return Object.entries(packages)
    .filter(([, { resolved }]) => resolved?.includes("://"))
    .map(
      ([name, { resolved }]) =>
        `package-lock.json: ${name} contains the address ${resolved}; run npm install here, where .npmrc omits it`,
    );
}
