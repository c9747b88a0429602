/** Puts the components of a lesson, and everything that they import, into one script and one style sheet. */
import { basename, posix } from "node:path";
import { build, type BuildFailure, type BuildOptions, type Message } from "esbuild";
import { assetOf, type Asset } from "../files/assets.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { bundleProblem } from "./bundle-problem.ts";
import type { Place } from "./place.ts";
import { courseFiles, mediaLoaders } from "./course-files-plugin.ts";
import { evaluate, type Evaluate } from "./evaluate.ts";
import { packageNotices, type PackageNotice } from "./package-notices.ts";
import { tryComponents } from "./try-components.ts";
import type { CellData, ComponentImport } from "../model/components.ts";

export type Bundle = {
  /** A module for the browser. Its default export does the same as `evaluate` on the server. */
  readonly script: Asset;
  readonly evaluate: Evaluate;
  readonly sourceMap: string;
  readonly style: Asset | null;
  /** The fonts of the style sheet, which expects them in its own folder. */
  readonly fonts: readonly Asset[];
  readonly packages: readonly PackageNotice[];
  /** Tries the components of a lesson. One that reads a cell is tried only if `cellData` has its data. */
  problemsIn(lesson: Pick<LessonIR, "file" | "components">, cellData?: CellData): readonly LessonProblem[];
};

/** An import whose file exists. `path` begins in the folder of the course. */
export type FoundImport = Pick<ComponentImport, "names"> & {
  readonly path: string;
  readonly place: Place;
  /** Only if the file is the lesson itself: the module with its definitions. */
  readonly code?: string;
};

const options = {
  bundle: true,
  format: "cjs",
  platform: "browser",
  target: "es2022",
  jsx: "automatic",
  tsconfigRaw: {},
  define: { "process.env.NODE_ENV": '"production"' },
  banner: { js: '(require => { "use strict"; const module = { exports: {} };' },
  footer: { js: "return module.exports; })" },
  loader: mediaLoaders,
  assetNames: "[hash]",
  // Names stay, because messages contain them.
  minifyWhitespace: true,
  minifySyntax: true,
  sourcemap: "external",
  sourcesContent: false,
  outfile: "components.js",
  write: false,
  metafile: true,
  logLevel: "silent",
} as const satisfies BuildOptions;

/** Browsers would skip such a rule without a word. */
const isBrokenStyle = ({ id, location }: Message) =>
  ["css-syntax-error", "js-comment-in-css", "unsupported-css-property"].includes(id) &&
  location?.file.includes("node_modules/") === false;

type Made = {
  readonly bundle: Bundle;
  readonly read: ReadonlyMap<string, Uint8Array>;
  readonly code: string | undefined;
};

const lessonAmong = (imports: readonly FoundImport[]) => imports.find(({ code }) => code !== undefined);

/** The last bundle for each list of imports. While an author writes, every request reads the course again. */
const made = new Map<string, Promise<Loaded<Made>>>();

export async function bundleOf(
  folder: CourseFolder,
  imports: readonly FoundImport[],
): Promise<Loaded<Bundle>> {
  const entry = imports.map(lineOf).join("\n");
  const key = `${folder.path}\n${entry}`;
  const before = made.get(key);
  const next = (async () => {
    const last = await before?.catch(() => undefined); // its own caller has received the error
    const hasSameCode = last?.ok && last.value.code === lessonAmong(imports)?.code;
    return hasSameCode && (await isCurrent(folder, last.value)) ? last : make(folder, entry, imports);
  })();
  made.set(key, next);
  const result = await next;
  return result.ok ? { ok: true, value: result.value.bundle } : result;
}

function lineOf({ path, names }: FoundImport): string {
  const list = names.map(({ local, exported }) => `${JSON.stringify(exported)} as ${local}`);
  return `${names.length === 0 ? "import" : `export { ${list.join(", ")} } from`} ${JSON.stringify(path)};`;
}

async function isCurrent(folder: CourseFolder, { read }: Made): Promise<boolean> {
  for (const [path, bytes] of read) {
    const now = await folder.read(path);
    if (now === null || Buffer.compare(now, bytes) !== 0) return false;
  }
  return true;
}

async function make(
  folder: CourseFolder,
  entry: string,
  imports: readonly FoundImport[],
): Promise<Loaded<Made>> {
  const read = new Map<string, Uint8Array>();
  const lesson = lessonAmong(imports);
  const places = imports.map(({ place }) => place);
  const failure = (messages: readonly Message[]): Loaded<never> => ({
    ok: false,
    problems: messages.map((message) => bundleProblem(message, folder, places)),
  });
  const result = await build({
    ...options,
    stdin: { contents: entry },
    absWorkingDir: folder.path,
    plugins: [courseFiles(folder, read, lesson)],
  }).catch((error: Error | BuildFailure) => {
    if ("errors" in error) return error;
    throw error;
  });
  if (!("outputFiles" in result)) return failure(result.errors);
  const broken = result.warnings.find(isBrokenStyle);
  if (broken) return failure([broken]);

  const files = result.outputFiles.map(({ path, contents }) => ({ name: basename(path), content: contents }));
  const output = (ending: string) => result.outputFiles.find(({ path }) => path.endsWith(ending))?.text;
  const code = output(".js")!;
  const style = output(".css");
  const bundle: Bundle = {
    script: assetOf(`export default ${code}`, "js"),
    evaluate: evaluate(code),
    sourceMap: output(".js.map")!,
    style: style === undefined ? null : assetOf(style, "css"),
    fonts: files.filter(({ name }) => posix.extname(name).toLowerCase() in mediaLoaders),
    packages: await packageNotices(folder, Object.keys(result.metafile.inputs), read),
    problemsIn: (text, cellData) => tryComponents(bundle, text, { folder, cellData }),
  };
  return { ok: true, value: { bundle, read, code: lesson?.code } };
}
