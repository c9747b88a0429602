/** Checks pinned versions, the oldest Node, and that the lockfile works with any registry. */
import type { File } from "../workspace.ts";
import { manifests } from "./manifests.ts";

/** Versions that work together. Change them together and on purpose, never through a tag such as `latest`. */
export const pins: readonly { readonly name: RegExp; readonly version: RegExp; readonly why: string }[] = [
  {
    name: /^typescript$/,
    version: /^6\.0\.\d+$/,
    why: "7 has no JavaScript API, which Nx and the editors need",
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
  { name: /^vitest$/, version: /^4\.1\.\d+$/, why: "5 needs Node 22" },
  { name: /^puppeteer-core$/, version: /^24\./, why: "25 needs Node 22" },
  { name: /^tar$/, version: /^7\./, why: "8 needs Node 22" },
  { name: /^fast-check$/, version: /^4\./, why: "5 needs Node 22" },
  { name: /^@axe-core\/playwright$/, version: /^~4\.13\./, why: "4.14 needs Node 22" },
  { name: /^hono$/, version: /^4\./, why: "5 needs Node 22" },
  { name: /^p-retry$/, version: /^7\./, why: "8 needs Node 22" },
  { name: /^p-queue$/, version: /^9\./, why: "10 needs Node 22" },
  { name: /^cockatiel$/, version: /^3\./, why: "4 needs Node 22" },
  {
    name: /^mermaid$/,
    version: /^11\./,
    why: "12 needs Node 22, and 13 draws formulas in labels only with @mermaid-js/plugin-math, which npm cannot find",
  },
  { name: /^katex$/, version: /^0\.19\.12$/, why: "the root's package.json overrides it with this version" },
  { name: /^zod$/, version: /^4\./, why: "the schemas are written for 4" },
  { name: /^oxlint$/, version: /^1\.100\.0$/, why: "its API for plugins may change in any version" },
  { name: /^@types\/node$/, version: /^\^20\./, why: "the types must match the oldest supported Node" },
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

/** `.nvmrc` names the Node from which package.json accepts every version. Older ones work, but their support ends sooner. */
export function nodeProblems(files: readonly File[]): string[] {
  const text = (path: string) => files.find((file) => file.path === path)?.text ?? "";
  const newest = />=(\d+)/.exec(JSON.parse(text("package.json")).engines?.node ?? "")?.[1];
  return text(".nvmrc").trim() === newest
    ? []
    : [`.nvmrc: should be ${newest}, the newest Node that package.json names`];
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
