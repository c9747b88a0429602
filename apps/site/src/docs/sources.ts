/** Reads the texts of `/docs/`: the data of the API reference, and the guides. */
import type { LessonReading } from "@lightcone/mdx";
import { type Guide, openManual } from "@lightcone/mdx/manual";
import { successorsOfGuide } from "@lightcone/mdx/moved-guides";
import type { EntryPoint } from "@lightcone/site-builder/reference";
import { readFile } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import { cache } from "react";
import { builtInReferences, course, fromSite, guidesFolder, isPreview } from "../content.ts";
import { memory } from "../memory.ts";
import { report } from "../report.ts";
import { neededDocs } from "./needed.ts";

export type Docs = {
  readonly entryPoints: readonly EntryPoint[];
  readonly guides: readonly Guide[];
  /** Whether the site has every page of the manual. */
  readonly isWhole: boolean;
};

type GuideFiles = { readonly manual: ReturnType<typeof openManual>; readonly slugs: readonly string[] };
type DocsFiles = Omit<Docs, "guides"> & GuideFiles;

export const docsPath = (slug: string) => `/docs/${slug}/` as const;

/** Next loads this module once for pages and once for other routes, so they share the texts through a global. */
const shared = globalThis as {
  lightconeDocsFiles?: Promise<DocsFiles>;
  lightconeDocs?: Promise<Docs>;
  lightconeGuides?: ReturnType<typeof memory<LessonReading>>;
};

/** A build reads the files once for all pages. Otherwise every request reads them again. */
const isBuild = () => process.env["LIGHTCONE_COURSE_STAYS"] !== undefined;

/** Parsing all guides takes seconds, so only addresses below `/docs/` may wait for this. */
export const docs = (): Promise<Docs> => (isBuild() ? (shared.lightconeDocs ??= read()) : readAgain());

/** What is known without parsing a guide. */
export const docsFiles = (): Promise<DocsFiles> =>
  isBuild() ? (shared.lightconeDocsFiles ??= open()) : open();

const readAgain = cache(read);

/** With Next's development server, a changed parser must not find the results of the earlier one. */
const parsed =
  process.env.NODE_ENV === "development" ? memory<LessonReading>() : (shared.lightconeGuides ??= memory());

async function read(): Promise<Docs> {
  const { entryPoints, isWhole, ...files } = await docsFiles();
  return { entryPoints, isWhole, guides: await parseGuides(files) };
}

async function open(): Promise<DocsFiles> {
  const file = process.env["LIGHTCONE_REFERENCE"] ?? fromSite("public/generated/reference.json");
  const entryPoints = JSON.parse(await readFile(/* turbopackIgnore: true */ file, "utf8")) as EntryPoint[];
  // The sites for tests are exported often, so they have only a few pages.
  const only = process.env["LIGHTCONE_DOCS"]?.split(",").flatMap(successorsOfGuide);
  const shown = await course();
  const isWhole = only === undefined && (shown.builtIn || isPreview());
  const chosen = isWhole ? null : new Set(only ?? neededDocs(shown));
  const isShown = (slug: string) => chosen?.has(slug) ?? true;
  return {
    entryPoints: entryPoints.filter(({ slug }) => isShown(slug)).map((own) => withLinksTo(own, isShown)),
    ...(await openGuides(guidesFolder(), entryPoints, isShown)),
    isWhole,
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

export async function openGuides(
  folder: string,
  entryPoints: readonly EntryPoint[],
  isShown: (slug: string) => boolean = () => true,
): Promise<GuideFiles> {
  const modules = entryPoints.flatMap(({ module }) => module ?? []);
  const manual = openManual(folder, { modules, references: builtInReferences, isShown, parseOnce: parsed });
  const slugs = (await manual.slugs()).filter(isShown);
  const taken = entryPoints.find(({ slug }) => slugs.includes(slug));
  if (taken)
    throw new Error(`docs/${taken.slug}.md has the address of an entry point's reference: rename the file.`);
  return { manual, slugs };
}

export async function parseGuides({ manual, slugs }: GuideFiles): Promise<readonly Guide[]> {
  const guides: Guide[] = [];
  for (const slug of slugs) {
    const guide = await manual.guide(slug);
    if (!guide.ok) throw new Error(report(guide.problems));
    guides.push(guide.value);
    await setImmediate(); // lets the server work on other requests
  }
  return guides;
}
