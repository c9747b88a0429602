/** The old addresses of guides that were merged or split, and the edits that readers saved there. */
import { guideAnchors, notebookSlug } from "@lightcone/mdx/manual";
import { movedGuides, removedGuides, successorsOfGuide } from "@lightcone/mdx/moved-guides";
import { address } from "../address.ts";
import type { Move, Target } from "../moved-page.tsx";
import { type Docs, docsPath } from "./sources.ts";

type Guides = Docs["guides"];

/** Where the address of a removed guide leads; null for any other slug, and if this site lacks the successor. */
export function movedGuide(guides: Guides, slug: string): Move | null {
  const [first] = successorsOfGuide(slug);
  const guide = guides.find((each) => each.slug === first);
  if (guide === undefined || first === slug) return null;
  const path = docsPath(first);
  // A whole page may have become a section, which the address without an anchor then opens.
  const section: Target[] = anchorsOf(guide).includes(slug) ? [[`${address(path)}#${slug}`, [""]]] : [];
  return { path, title: guide.lesson.title, targets: [...section, ...guideTargets(guides, slug)] };
}

export const movedGuidePages = (shown: readonly string[]) =>
  removedGuides.filter((slug) => shown.includes(successorsOfGuide(slug)[0])).map(docsPath);

/** The other successors of a split guide, each with the anchors that the first successor lacks. */
export function guideTargets(guides: Guides, slug: string): readonly Target[] {
  const [first, ...others] = successorsOfGuide(slug).map((own) => guides.find((each) => each.slug === own));
  const staying = new Set(first === undefined ? [] : anchorsOf(first));
  return others
    .filter((guide) => guide !== undefined)
    .map((guide) => [address(docsPath(guide.slug)), anchorsOf(guide).filter((id) => !staying.has(id))]);
}

/** A section may have become a whole page, so its slug and its title count as anchors. They open the top of the page. */
const anchorsOf = (guide: Guides[number]) => [guide.slug, ...guideAnchors(guide)];

/** The ids of the examples before the first heading. Every guide has them, for different code. */
const openingCells = ["start", "start-2", "start-3"];

/** The guides under whose names edits of this one's examples may be saved. A guide that still exists keeps those of its own cells. */
export const formerGuides = (guides: Guides, slug: string) =>
  [...movedGuides.keys()]
    .filter((former) => former !== slug && successorsOfGuide(former).includes(slug))
    .map((former) => {
      const kept = guides.find((guide) => guide.slug === former)?.lesson.cells;
      return {
        slug: notebookSlug(former),
        shared: { edits: [], answers: [] },
        unrelated: [...openingCells, ...(kept ?? []).map(({ id }) => id)],
        remains: kept !== undefined,
      };
    });
