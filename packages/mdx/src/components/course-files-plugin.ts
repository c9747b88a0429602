/** Lets esbuild read the files of a course like every other reader does, in any encoding, and explains imports that fail. */
import { isBuiltin } from "node:module";
import { join, posix } from "node:path";
import type { Loader, OnLoadResult, OnResolveArgs, OnResolveResult, Plugin } from "esbuild";
import type { CourseFolder } from "../files/course-folder.ts";
import { decodeText } from "../files/decode-text.ts";
import { hidingReasons, reasonNotToBundle } from "../files/publishable.ts";
import { similarFile } from "../files/similar-file.ts";

/** esbuild writes this word and a colon before the paths of the course's own files. */
export const namespace = "course";

/** The modules that components share with the page, so that there is only one React. */
const shared = ["react", "react/jsx-runtime", "react-dom"];

const all = (endings: string, loader: Loader) =>
  endings.split(" ").map((ending) => [ending, loader] as const);

/** Pictures are written into the code, which then works under any base path. The policy of the pages forbids that for fonts. */
export const mediaLoaders = Object.fromEntries([
  ...all(".svg .png .jpg .jpeg .gif .webp .avif", "dataurl"),
  ...all(".woff2 .woff .ttf .otf .eot", "file"),
]);

const textLoaders = Object.fromEntries([
  ...all(".tsx", "tsx"),
  ...all(".ts .mts", "ts"),
  ...all(".jsx .js .mjs .cjs", "jsx"),
  ...all(".json", "json"),
  ...all(".css", "css"),
  ...all(".txt .csv", "text"),
]);

/** An error for esbuild, which adds the place of the import. */
const refuse = (text: string, hint: string) => ({ errors: [{ text, detail: { hint } }] });

/** The file that an import means. As in TypeScript, it may lack its ending or have `.js` instead. */
export async function findFile(folder: CourseFolder, importer: string, source: string) {
  const from = posix.dirname(importer);
  const path = posix.join(from, source);
  const stems = [path.replace(/\.jsx?$/, ""), posix.join(path, "index")];
  const completed = stems.flatMap((stem) => [".tsx", ".ts", ".jsx", ".js"].map((ending) => stem + ending));
  for (const candidate of [path, ...completed]) if (await folder.hasFile(candidate)) return candidate;
  const meant = await similarFile(folder, path);
  const hint =
    meant === null
      ? "Create it, or correct the path, which begins in the folder of this file."
      : `Did you mean \`${posix.relative(from, meant).replace(/^(?!\.\.\/)/, "./")}\`?`;
  return { message: `there is no file \`${source}\``, hint };
}

/** `read` receives the content of each file of the course that the bundle contains. The code of `lesson` stands for its file. */
export function courseFiles(
  folder: CourseFolder,
  read: Map<string, Uint8Array>,
  lesson?: { readonly path: string; readonly code?: string },
): Plugin {
  async function resolve({
    path,
    importer,
    kind,
    namespace: from,
  }: OnResolveArgs): Promise<OnResolveResult | null> {
    if (importer === "<stdin>") return admit(path, path);
    if (shared.includes(path)) return { path, external: true };
    if (kind === "url-token" && /^(?:data:|#)/.test(path)) return { path, external: true };
    if (/^(?:https?:)?\/\//i.test(path))
      return refuse(
        "a page cannot load files from other sites",
        "Copy the file into the course, or install its package.",
      );
    if (/^(?:react-dom|next)(?:\/|$)/.test(path))
      return refuse(
        `a component cannot import \`${path}\``,
        "Export the component, and the page renders it. For links and pictures, write `<a>` and `<img>`.",
      );
    if (from !== namespace) return null;
    const isPath = /^\.{0,2}(?:\/|$)/.test(path) || kind === "url-token";
    if (!isPath && kind !== "import-rule") return null;
    const found = await findFile(folder, importer, path.replace(/[?#][^/]*$/, ""));
    if (typeof found !== "string") return isPath ? refuse(found.message, found.hint) : null;
    return admit(found, path);
  }

  async function admit(path: string, written: string): Promise<OnResolveResult> {
    const reason = path === lesson?.path ? null : await reasonNotToBundle(folder, path);
    if (reason === null) return { path, namespace };
    return refuse(
      `\`${written}\` ${hidingReasons[reason]}, so a component cannot import it`,
      "Readers get everything that a component imports. Copy the part that they may see into another file.",
    );
  }

  async function load({ path }: { readonly path: string }): Promise<OnLoadResult> {
    if (path === lesson?.path) return { contents: lesson.code!, loader: "jsx" };
    const bytes = (await folder.read(path)) ?? new Uint8Array();
    read.set(path, bytes);
    const ending = posix.extname(path).toLowerCase();
    if (mediaLoaders[ending]) return { contents: bytes, loader: mediaLoaders[ending] };
    const loader = path.endsWith(".module.css") ? "local-css" : textLoaders[ending];
    if (loader === undefined)
      return refuse(
        `\`${posix.basename(path)}\` cannot be imported`,
        "Import TypeScript, JavaScript, JSON, CSS, CSV, plain text or a picture.",
      );
    const text = decodeText(bytes, folder.nameOf(path));
    if (!text.ok) return { errors: text.problems.map((detail) => ({ text: detail.message, detail })) };
    const resolveDir = join(/* turbopackIgnore: true */ folder.path, posix.dirname(path));
    return { contents: text.value, loader, resolveDir };
  }

  return {
    name: "files of the course",
    setup(build) {
      build.onResolve({ filter: /.*/ }, resolve);
      build.onLoad({ filter: /.*/, namespace }, load);
    },
  };
}

/** The complaint about a package that esbuild has not found. */
export function missingPackage(path: string) {
  if (isBuiltin(path))
    return {
      message: `\`${path}\` is a part of Node, and components run in the browser`,
      hint: "Remove this import. To read data, import a JSON file.",
    };
  const [name] = /^(?:@[^/]+\/)?[^/]*/.exec(path)!;
  return {
    message: `no installed package has the module \`${path}\``,
    hint: `Run \`npm install ${name}\`. The path of a file of your own begins with \`./\` or \`../\`.`,
  };
}
