/** The generated `tsconfig.json`. It covers the files that run as cells do; scripts and tests of the author need other settings. */
import { existsSync, readFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import type { CourseLesson } from "@lightcone/lessons";
import { coursePrefix, moduleName } from "@lightcone/notebook/module-names";
import { root } from "../folders.ts";
import { namesFile } from "./lesson-names.ts";
import { generated, pathFrom } from "./places.ts";

type Layout = {
  readonly course: string;
  /** The folder with `node_modules`. */
  readonly project: string;
  readonly lessons: readonly CourseLesson[];
  /** Their folders, from that of the course. */
  readonly labs: readonly string[];
};

/** The options with which `check` compiles cells, and `jsx` for lessons and their components. */
const options = {
  target: "esnext",
  module: "esnext",
  moduleDetection: "force",
  moduleResolution: "bundler",
  lib: ["es2023"],
  types: [],
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  jsx: "preserve",
};

export async function compilerSettings({ course, project, lessons, labs }: Layout): Promise<object> {
  const folder = join(course, generated);
  const names = lessons.map(({ slug }) => `lessons/${slug}/${namesFile}`);
  const homes = [...new Set(lessons.map(({ path }) => posix.dirname(path)))];
  const sources = [
    "**/*.mdx",
    "modules/**/*.ts",
    ...homes.flatMap((home) => [`${home}/exercises/*/*.ts`, `${home}/drills/*.ts`]),
    ...labs.map((lab) => `${lab}/**/*.ts`),
  ];
  const merged = await Promise.all(labs.map((lab) => mergedFolders(join(course, lab))));
  return {
    compilerOptions: {
      ...options,
      paths: modulePaths(folder, course, project),
      rootDirs: merged.flat().map((path) => pathFrom(folder, path)),
    },
    // The declarations stay in the project even if the author's own settings replace `include`.
    files: ["provided.d.ts", "elements.d.ts", ...names.filter((name) => existsSync(join(folder, name)))],
    include: sources.map((pattern) => posix.join("..", pattern)),
    exclude: ["../**/*.test.ts", "../out"],
  };
}

/** The `reference.ts` of a stage imports supplied code as if it were in the folder of its lab. */
async function mergedFolders(lab: string): Promise<string[]> {
  if (!existsSync(join(lab, "supplied"))) return [];
  const stages = await readdir(join(lab, "stages")).catch(() => []);
  return [lab, ...stages.map((stage) => join(lab, "stages", stage))];
}

type Exports = Readonly<Record<string, { readonly types?: string | readonly string[] }>>;

/**
 * The option `paths` of a configuration in `folder`. Our modules are those of the project's own package. Until that is installed, or if
 * it is an unbuilt clone, they are those of the running command.
 */
function modulePaths(folder: string, course: string, project: string): Record<string, string[]> {
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { exports: Exports };
  const isClone = existsSync(join(root, "packages/cli/src"));
  const running = (types: string) =>
    join(root, isClone ? types.replace("dist/types", "packages").replace(/\.d\.ts$/, ".ts") : types);
  const ours = Object.entries(exports).flatMap(([subpath, { types }]) => {
    if (typeof types !== "string") return []; // editors should not offer the entry points that only stay compatible
    const places = [join(project, "node_modules/lightcone", types), running(types)];
    return [[posix.join("lightcone", subpath), places.map((place) => pathFrom(folder, place))] as const];
  });
  return Object.fromEntries([
    [`${coursePrefix}*`, [pathFrom(folder, join(course, "modules/*.ts"))]],
    // An editor writes the first name into new imports.
    ...ours,
    ...ours.map(([name, places]) => [moduleName(name), places]),
  ]);
}
