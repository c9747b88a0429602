/** Reads the texts of `/docs/`: the data of the API reference, and the guides. */
import { type Guide, readGuide } from "@lightcone/lessons/compile";
import { successorsOfGuide } from "@lightcone/lessons/moved-guides";
import { readdir, readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { cache } from "react";
import { address } from "../address.ts";
import { course } from "../content.ts";
import { memory } from "../memory.ts";
import { inRepository } from "../this-repository.ts";
import type { EntryPoint } from "@lightcone/site-builder/reference";
import { neededDocs } from "./needed.ts";

export type Docs = {
  readonly entryPoints: readonly EntryPoint[];
  readonly guides: readonly (Guide & { readonly slug: string })[];
};

/** `/docs/` begins with this guide. */
export const firstGuide = "write-a-protocol";

export const docsPath = (slug: string) => `/docs/${slug}/` as const;

/** Next loads this module once for pages and once for other routes, so they share the texts through a global. */
const shared = globalThis as { lightconeDocs?: Promise<Docs> };

/** A build reads the files once for all pages. Otherwise every request reads them again. */
export const docs = (): Promise<Docs> =>
  process.env["LIGHTCONE_COURSE_STAYS"] === undefined ? readAgain() : (shared.lightconeDocs ??= read());

const readAgain = cache(read);
const parsed = memory<Guide>();

async function read(): Promise<Docs> {
  const here = (path: string) => join(/* turbopackIgnore: true */ process.cwd(), path);
  const file = process.env["LIGHTCONE_REFERENCE"] ?? here("public/generated/reference.json");
  const entryPoints = JSON.parse(await readFile(/* turbopackIgnore: true */ file, "utf8")) as EntryPoint[];
  // The sites for tests are exported often, so they have only a few pages.
  const only = process.env["LIGHTCONE_DOCS"]?.split(",").flatMap(successorsOfGuide);
  const shown = await course();
  const needed = shown.builtIn || only ? null : neededDocs(shown);
  const isLinked = (slug: string) => needed?.has(slug) ?? true;
  const isShown = (slug: string) => only?.includes(slug) ?? isLinked(slug);
  const folder = process.env["LIGHTCONE_GUIDES"] ?? here("../../docs");
  return {
    entryPoints: entryPoints.filter(({ slug }) => isShown(slug)).map((own) => withLinksTo(own, isLinked)),
    guides: await readGuides(folder, entryPoints, isShown, isLinked),
  };
}

const withLinksTo = (own: EntryPoint, isLinked: (slug: string) => boolean): EntryPoint => ({
  ...own,
  items: own.items.map((item) => ({
    ...item,
    links: Object.fromEntries(
      Object.entries(item.links).filter(([, place]) => isLinked(place.split("/#")[0]!)),
    ),
  })),
});

/** The Markdown files of a folder: the first guide, and then the others by their titles. */
export async function readGuides(
  folder: string,
  entryPoints: readonly EntryPoint[],
  isShown: (slug: string) => boolean = () => true,
  isLinked = isShown,
): Promise<Docs["guides"]> {
  const files = (await readdir(/* turbopackIgnore: true */ folder)).filter((name) => name.endsWith(".md"));
  const linked = files.filter((name) => isLinked(name.slice(0, -".md".length)));
  const addressOf = (link: string) => {
    if (/^(?:[a-z][a-z\d+.-]*:|#|\/\/)/i.test(link)) return link;
    const [, path = "", anchor = ""] = /^([^#]*)(.*)$/.exec(link) ?? [];
    const file = posix.join("docs", path);
    const name = posix.relative("docs", file);
    const page = linked.includes(name) ? address(docsPath(name.slice(0, -".md".length))) : inRepository(file);
    return page === null ? null : page + anchor;
  };
  const canImport = (name: string) =>
    name === "lightcone" || entryPoints.some(({ module }) => module === name.replace(/^@/, ""));
  const shown = files.filter((name) => isShown(name.slice(0, -".md".length)));
  const guides = await Promise.all(
    shown.map(async (name) => {
      const slug = name.slice(0, -".md".length);
      if (entryPoints.some((each) => each.slug === slug))
        throw new Error(`docs/${name} has the address of an entry point's reference: rename the file.`);
      const text = await readFile(
        /* turbopackIgnore: true */ join(/* turbopackIgnore: true */ folder, name),
        "utf8",
      );
      return { slug, ...parsed(slug, text + linked.join(), () => readGuide(text, { addressOf, canImport })) };
    }),
  );
  const isFirst = ({ slug }: { slug: string }) => Number(slug === firstGuide);
  return guides.sort((a, b) => isFirst(b) - isFirst(a) || a.title.localeCompare(b.title, "en"));
}
