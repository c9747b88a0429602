/** Keeps the rendered manual between builds. In a small course, it takes ten times as long to render as all other pages. */
import { hash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { compiled } from "../folders.ts";
import type { Parts } from "../render/renderer.ts";
import { reuseOrCompute, type BuildCache } from "./build-cache.ts";
import { missing, type Render } from "./export-pages.ts";

type Build = {
  readonly compiled: Pick<typeof compiled, "server" | "guides" | "builtIn">;
  /** The folder with `course.json`. */
  readonly course: string;
  readonly basePath: string;
  /** The folder of the export. Its generated files must have their final names. */
  readonly out: string;
};

/** Answers the addresses below `/docs/` from the cache, while nothing that they show has changed. */
export const withManualCached =
  (cache: BuildCache, build: Build) =>
  async (render: Render, parts: Parts): Promise<Render> => {
    // The renderer knows a guide by such a slug, and would give it the components and assignments of the lesson.
    if (parts.pages.some((page) => page.startsWith("/lessons/docs-"))) return render;
    const inputs = await hashInputs(build, render, parts);
    return (path) =>
      path.startsWith("/docs/")
        ? reuseOrCompute(cache, { name: `rendered ${build.basePath}${path}`, inputs }, () => render(path))
        : render(path);
  };

/** If a page of the manual begins to show something else, add that here. */
async function hashInputs(
  { compiled, course, out }: Build,
  render: Render,
  { sourceHashes }: Parts,
): Promise<string> {
  const inputs = {
    // The 404 page has the layout and the frame of every page, so it changes with the theme, the translation, the plans and the address.
    frame: String(await render(missing.path)),
    compiledSite: await readFile(join(compiled.server, ".next/BUILD_ID"), "utf8"),
    sandboxAndModules: (await readdir(join(out, "generated"), { recursive: true })).sort(),
    shownGuidesAndReference: sourceHashes,
    recordingsAndPictures: await hashFiles(compiled.guides, { recursive: true }),
    // Guides cite the works, terms and claims of the built-in course.
    builtInReferences: await hashFiles(compiled.builtIn, { only: settingsOrReferences }),
    ownSettings: await hashFiles(course, { only: settingsOrReferences }),
    variables: Object.entries(process.env).filter(([name]) => name.startsWith("LIGHTCONE_")),
  };
  return hash("sha256", JSON.stringify(inputs));
}

const settingsOrReferences = /\.(?:json|bib)$/;

async function hashFiles(folder: string, { recursive = false, only = /./ }): Promise<string[]> {
  const hashes: string[] = [];
  for (const entry of await readdir(folder, { recursive, withFileTypes: true })) {
    if (!entry.isFile() || !only.test(entry.name)) continue;
    const file = join(entry.parentPath, entry.name);
    hashes.push(`${file} ${hash("sha256", await readFile(file))}`);
  }
  return hashes.sort();
}
