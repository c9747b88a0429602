/** The lists of everything in the releases that links and saved work refer to. With them, the quick tests need no history. */
import { anchorsOf } from "@lightcone/lessons";
import { nameLines, partsOf, wordsIn } from "./parts.ts";
import { readRelease } from "./read-release.ts";

/** The guides of the releases before this one keep only their addresses, because many of their headings are gone. */
const firstWithGuideAnchors = "5c29e7f09";

/** The content of each list, by the name of its file in `src`. Parsing a release takes up to half a minute. */
export async function releasedLists(commits: readonly string[]) {
  const lessons: Record<string, Record<string, string>> = {};
  const labs: Record<string, string> = {};
  const guides: Record<string, string> = {};
  const names: Record<string, string[]> = {};
  let keepsGuideAnchors = false;
  for (const commit of commits) {
    keepsGuideAnchors ||= commit === firstWithGuideAnchors;
    const release = await readRelease(commit);
    for (const lesson of release.lessons) {
      const parts = (lessons[lesson.slug] ??= {});
      for (const [kind, ids] of Object.entries(partsOf(lesson)))
        if (ids.length > 0) addWords(parts, kind, ids);
      names[lesson.slug] = union(names[lesson.slug] ?? [], nameLines(lesson));
    }
    for (const { name, stages } of release.labs)
      addWords(
        labs,
        name,
        stages.map(({ id }) => id),
      );
    // A guide may stop citing a work, as a lesson may.
    for (const { slug, lesson } of release.guides)
      addWords(guides, slug, keepsGuideAnchors ? anchorsOf({ ...lesson, mentions: [] }) : []);
  }
  return {
    "released-anchors.json": { releases: commits, lessons, labs, guides },
    "released-names.json": { releases: commits, lessons: names },
  };
}

function addWords(record: Record<string, string>, key: string, words: readonly string[]) {
  record[key] = union(wordsIn(record[key]), words).join(" ");
}

const union = (some: readonly string[], others: readonly string[]) => [...new Set([...some, ...others])];
