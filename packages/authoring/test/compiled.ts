/**
 * A compiled copy of the command and of all courses in the fixtures. Users run such a copy too, and its threads start a second faster
 * than those that read TypeScript. Its only protocol is ping, so it is made quickly and changes of other protocols do not affect it.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { currentCopy } from "../src/compiled/copy.mjs";
import { placeOf, planCopy, type Plan } from "../src/compiled/plan.mjs";

const source = join(import.meta.dirname, "../..");
const root = join(source, "..");
const content = join(root, "content");
const library = join(content, "library.ts");

/** Other modules that tests import. They must be beside the modules of the threads, because they find those by their URLs. */
const tested = {
  execute: "authoring/src/execute/execute.ts",
  "explore-over-cores": "cli/src/node/explore-over-cores.ts",
  "sweep-over-cores": "cli/src/node/sweep-over-cores.ts",
  "examine-exercises": "authoring/src/exercises/examine-exercises.ts",
};

const fixtures = [
  "authoring/test/fixtures/broken-lessons/content/library.ts",
  "authoring/test/fixtures/broken-library/content/library.ts",
  "authoring/test/fixtures/claimed/content/claims.ts",
  "authoring/test/fixtures/claimed/content/lessons/dice/claims.ts",
  "cli/test/fixtures/experiments.ts",
  "cli/test/fixtures/explorations.ts",
  "cli/test/fixtures/explores-itself.ts",
  "authoring/test/fixtures/divided/library.ts",
  "authoring/test/fixtures/arithmetic/content/library.ts",
  "authoring/test/fixtures/released/content/library.ts",
];

/** The modules that the library of the real course loads by name in a test. `claims` has only the code that judges claims. */
const doors = {
  "node_modules/@lightcone/simulation/index": join(root, "packages/simulation/src/index.ts"),
  "node_modules/@lightcone/protocols/ping": join(root, "packages/protocols/src/ping/index.ts"),
  "node_modules/@lightcone/protocols/claims": join(root, "packages/protocols/evidence/claim.ts"),
};

function planFixtures(): Plan {
  const whole = planCopy(null);
  if (whole === null) throw new Error("A package has third-party packages in its own folder.");
  const command = Object.entries(whole.modules).filter(
    ([place]) => !place.startsWith("node_modules/") && place !== "compute-entry", // it contains all protocols
  );
  const own = [
    ...Object.entries(tested),
    ...fixtures.map((path) => [placeOf(join(source, path), source), path] as const),
  ];
  const { "@lightcone/simulation": simulation, "@lightcone/protocols": protocols } = whole.doors;
  return {
    ...whole,
    modules: {
      ...Object.fromEntries(command),
      ...Object.fromEntries(own.map(([place, path]) => [place, join(source, path)])),
      ...doors,
      [placeOf(library, content)]: library,
    },
    doors: { "@lightcone/simulation": simulation!, "@lightcone/protocols": protocols! },
    external: [...whole.external, "@lightcone/protocols/claims", "@lightcone/matrix"],
  };
}

const folder = await currentCopy(planFixtures(), join(root, "node_modules/.cache/lightcone/course"));
if (folder === null) throw new Error("The command cannot be compiled.");
const copy = folder;

/** The compiled file of a module, or the module itself if the copy does not have it. */
export function compiledFile(module: string): string {
  const places = [source, content].map((course) => join(copy, `${placeOf(module, course)}.mjs`));
  return places.find((path) => existsSync(path)) ?? module;
}

/** Imports a module of the copy. */
export const importCompiled = <Module>(
  name: "cli" | "lightcone" | "cache" | keyof typeof tested,
): Promise<Module> =>
  import(/* @vite-ignore */ pathToFileURL(join(copy, `${name}.mjs`)).href) as Promise<Module>;
