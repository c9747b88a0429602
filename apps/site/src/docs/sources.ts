/** Reads the texts of `/docs/`: the data of the API reference, and the guides. */
import type { LessonReading } from "@lightcone/lessons";
import { type Guide, openManual } from "@lightcone/lessons/manual";
import { successorsOfGuide } from "@lightcone/lessons/moved-guides";
import type { EntryPoint } from "@lightcone/site-builder/reference";
import { readFile } from "node:fs/promises";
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

export const docsPath = (slug: string) => `/docs/${slug}/` as const;

/** Next loads this module once for pages and once for other routes, so they share the texts through a global. */
const shared = globalThis as {
  lightconeDocs?: Promise<Docs>;
  lightconeGuides?: ReturnType<typeof memory<LessonReading>>;
};

/** A build reads the files once for all pages. Otherwise every request reads them again. */
export const docs = (): Promise<Docs> =>
  process.env["LIGHTCONE_COURSE_STAYS"] === undefined ? readAgain() : (shared.lightconeDocs ??= read());

const readAgain = cache(read);

/** With Next's development server, a changed parser must not find the results of the earlier one. */
const parsed =
  process.env.NODE_ENV === "development" ? memory<LessonReading>() : (shared.lightconeGuides ??= memory());

async function read(): Promise<Docs> {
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
    guides: await readGuides(guidesFolder(), entryPoints, isShown),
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

export async function readGuides(
  folder: string,
  entryPoints: readonly EntryPoint[],
  isShown: (slug: string) => boolean = () => true,
): Promise<Docs["guides"]> {
  const modules = entryPoints.flatMap(({ module }) => module ?? []);
  const manual = openManual(folder, { modules, references: builtInReferences, isShown, parseOnce: parsed });
  return Promise.all(
    (await manual.slugs()).filter(isShown).map(async (slug) => {
      if (entryPoints.some((each) => each.slug === slug))
        throw new Error(`docs/${slug}.md has the address of an entry point's reference: rename the file.`);
      const guide = await manual.guide(slug);
      if (!guide.ok) throw new Error(report(guide.problems));
      return guide.value;
    }),
  );
}
