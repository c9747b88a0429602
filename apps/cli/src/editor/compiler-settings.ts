/** The generated `tsconfig.json`. It covers the files that run as cells do; scripts and tests of the author need other settings. */
import { existsSync, readFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import type { CourseLesson } from "@lightcone/mdx";
import { coursePrefix } from "@lightcone/cells/module-names";
import { root } from "../folders.ts";
import { namesFile } from "./lesson-names.ts";
import { generated, pathFrom } from "./places.ts";

type Layout = {
  readonly course: string;
  readonly lessons: readonly CourseLesson[];
  /** Their folders, from that of the course. */
  readonly labs: readonly string[];
};

/** The names of modules, each with the files in which the compiler looks for it. */
type Paths = readonly (readonly [name: string, places: readonly string[]])[];

/** The options with which `check` compiles cells, and `jsx` for lessons and their components. */
const options = {
  target: "esnext",
  module: "esnext",
  moduleDetection: "force",
  moduleResolution: "bundler",
  lib: ["es2025"],
  types: [],
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  jsx: "preserve",
};

export async function compilerSettings({ course, lessons, labs }: Layout): Promise<object> {
  const folder = join(course, generated);
  const names = lessons.map(({ slug }) => `lessons/${slug}/${namesFile}`);
  const homes = [...new Set(lessons.map(({ path }) => posix.dirname(path)))];
  const sources = [
    "**/*.mdx",
    "modules/**/*.ts",
    ...homes.flatMap((home) => [`${home}/exercises/*/*.ts`, `${home}/drills/*.ts`, `${home}/repairs/*/*.ts`]),
    ...labs.map((lab) => `${lab}/**/*.ts`),
  ];
  const modules: Paths = [
    [`${coursePrefix}*`, [join(course, "modules/*.ts")]],
    ...(existsSync(join(root, "apps/cli/src")) ? clonePaths() : []),
  ];
  const merged = await Promise.all(labs.map((lab) => mergedFolders(join(course, lab))));
  return {
    compilerOptions: {
      ...options,
      paths: Object.fromEntries(
        modules.map(([name, places]) => [name, places.map((place) => pathFrom(folder, place))]),
      ),
      rootDirs: merged.flat().map((path) => pathFrom(folder, path)),
    },
    // The declarations stay in the project even if the author's own settings replace `include`.
    files: [
      "provided.d.ts",
      "elements.d.ts",
      "services.d.ts",
      ...names.filter((name) => existsSync(join(folder, name))),
    ],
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

/** The compiler finds an installed package itself. A clone has no declarations until it is packed, so its sources take their place. */
function clonePaths(): Paths {
  type Manifest = { exports: Record<string, { types?: string }> };
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as Manifest;
  return Object.entries(exports).flatMap(([subpath, { types }]) => {
    if (types === undefined) return [];
    const name = posix.join("lightcone", subpath);
    const source = join(root, types.replace("dist/types/", "").replace(/\.d\.ts$/, ".ts"));
    return [[name, [source]] as const];
  });
}
