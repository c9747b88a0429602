import { passagesOf } from "@lightcone/mdx/load";
import type { Guide } from "@lightcone/mdx/manual";
import { address } from "../address.ts";
import { summaryOf, titleOf } from "../docs/entry-point.ts";
import { inGroups } from "../docs/groups.ts";
import { type Docs, docsPath } from "../docs/sources.ts";
import { type Entry, gap } from "./entry.ts";

/** Few readers are contributors, whose guides use the same words as all others. */
const contributorWeight = 0.6;

/** The content of `/docs/search.json`: the sections of the site's guides, and the pages of its API reference. */
export function guideEntries({ guides, entryPoints }: Pick<Docs, "guides" | "entryPoints">): Entry[] {
  const reference = entryPoints.map((entryPoint): Entry => ({
    kind: "guide",
    url: address(docsPath(entryPoint.slug)),
    title: titleOf(entryPoint),
    within: "API reference",
    texts: [summaryOf(entryPoint.comment)],
  }));
  const sections = inGroups(guides).flatMap((group) => {
    const entries = group.guides.flatMap(sectionEntries);
    return group.id === "contribute"
      ? entries.map((entry) => ({ ...entry, weight: contributorWeight }))
      : entries;
  });
  return [...sections, ...reference];
}

function sectionEntries({ slug, lesson }: Guide): Entry[] {
  const url = address(docsPath(slug));
  // The reference has the names that the examples use, so their code would only make the file larger.
  const prose = passagesOf(lesson, () => gap).filter(({ part, isFolded }) => part === null && !isFolded);
  const texts = (id: string | null) => prose.filter(({ section }) => section === id).map(({ text }) => text);
  return [
    { kind: "guide", url, title: lesson.title, within: "Guide", texts: texts(null) },
    ...lesson.headings.map(({ id, text }): Entry => ({
      kind: "guide",
      url: `${url}#${id}`,
      title: text,
      within: lesson.title,
      texts: texts(id),
    })),
  ];
}
