/** The old addresses of guides that were merged or split, and the edits that readers saved there. */
import type { Lesson } from "@lightcone/components";
import { removedGuides, successorsOfGuide } from "@lightcone/lessons/moved-guides";
import { address } from "../address.ts";
import type { Move, Target } from "../moved-page.tsx";
import { type Docs, docsPath } from "./sources.ts";

type Guides = Docs["guides"];

/** Where the address of a removed guide leads; null for any other slug, and if this site lacks the successor. */
export function movedGuide(guides: Guides, slug: string): Move | null {
  const [first] = successorsOfGuide(slug);
  const guide = guides.find((each) => each.slug === first);
  if (guide === undefined || first === slug) return null;
  return { path: docsPath(first), title: guide.title, targets: guideTargets(guides, slug) };
}

export const movedGuidePages = (guides: Guides) =>
  removedGuides.filter((slug) => movedGuide(guides, slug) !== null).map(docsPath);

/** The other successors of a split guide, each with the anchors that the first successor lacks. */
export function guideTargets(guides: Guides, slug: string): readonly Target[] {
  const [first, ...others] = successorsOfGuide(slug).map((own) => guides.find((each) => each.slug === own));
  const staying = new Set(first === undefined ? [] : anchorsOf(first));
  return others
    .filter((guide) => guide !== undefined)
    .map((guide) => [address(docsPath(guide.slug)), anchorsOf(guide).filter((id) => !staying.has(id))]);
}

/** A section may have become a whole page, so its slug and its title count as anchors. They open the top of the page. */
const anchorsOf = ({ slug, title, headings, blocks }: Guides[number]) => [
  slug,
  title.toLowerCase().replaceAll(" ", "-"),
  ...headings.map(({ id }) => id),
  ...blocks.flatMap((block) => (block.kind === "cell" ? [`cell-${block.id}`] : [])),
];

/** The edits of a page's examples are saved under this name, and under the id of their section. */
export const notebookSlug = (slug: string) => `docs-${slug.replaceAll("/", "-")}`;

/** The ids of the examples before the first heading. Every guide has them, for different code. */
const openingCells = ["start", "start-2", "start-3"];

/** The removed guides whose saved edits belong to this one. */
export const formerGuides = (slug: string): Lesson["formerLessons"] =>
  removedGuides
    .filter((former) => successorsOfGuide(former).includes(slug))
    .map((former) => ({
      slug: notebookSlug(former),
      shared: { edits: [], answers: [] },
      unrelated: openingCells,
    }));
