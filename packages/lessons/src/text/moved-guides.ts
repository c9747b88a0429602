/** Where the text of released guides is today. Their addresses below `/docs/` keep working. */

/**
 * The successors of each guide that was merged or split. An address leads to the first successor that has its anchor, and
 * otherwise to the first one. A guide that still exists is its own first successor.
 */
export const movedGuides: ReadonlyMap<string, readonly [string, ...string[]]> = new Map([
  ["agreement-matrix", ["protocols"]],
  ["checking", ["overview"]],
  ["claims", ["writing-lessons"]],
  ["classes", ["grading"]],
  ["diagrams", ["debugging", "scenes", "check-history"]],
  ["embedding", ["presenting"]],
  ["histories", ["check-history"]],
  ["history-files", ["file-formats"]],
  ["impossibility", ["exploration"]],
  ["judging", ["exercises"]],
  ["large-explorations", ["large-runs"]],
  ["large-sweeps", ["large-runs"]],
  ["markdown-notes", ["importing-notes"]],
  ["modules-for-cells", ["your-own-course"]],
  ["mutants-and-trials", ["testing-services"]],
  ["notebook-exports", ["notebook"]],
  ["notebook-format", ["file-formats"]],
  ["offline", ["saved-work"]],
  ["package", ["package", "installation"]],
  ["real-databases", ["real-processes"]],
  ["scenes", ["scenes", "debugging"]],
  ["shrinking", ["testing-services"]],
  ["themes-and-components", ["your-own-course"]],
  ["views", ["scenes"]],
  ["workbench", ["notebook"]],
  ["writing-labs", ["exercises"]],
  ["writing-lessons", ["writing-lessons", "exercises", "upgrading"]],
  ["writing-protocols", ["protocols"]],
  ["your-own-course", ["your-own-course", "publishing"]],
]);

/** The pages that have the text of a page below `/docs/` today. For most, that is the page itself. */
export const successorsOfGuide = (slug: string) => movedGuides.get(slug) ?? ([slug] as const);

/** The slugs that no guide has any longer. */
export const removedGuides = [...movedGuides.keys()].filter((slug) => successorsOfGuide(slug)[0] !== slug);
