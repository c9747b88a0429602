/** Where the text of released guides is today. Their addresses below `/docs/` keep working. */

/**
 * The successors of each guide that was merged or split. An address leads to the first successor that has its anchor, and
 * otherwise to the first one. A guide that still exists is its own first successor.
 */
export const movedGuides: ReadonlyMap<string, readonly [string, ...string[]]> = new Map([
  ["agreement-matrix", ["protocols"]],
  ["async-code", ["async-code", "testing-async-code"]],
  ["checking", ["overview"]],
  ["claims", ["writing-lessons"]],
  ["classes", ["grading", "managing-a-course"]],
  ["debugging", ["debugging", "tour", "reading-diagrams"]],
  ["diagrams", ["reading-diagrams", "debugging", "tour", "scenes", "check-history"]],
  ["drills", ["drills", "practice"]],
  ["embedding", ["presenting"]],
  ["exercises", ["exercises", "writing-labs"]],
  ["games", ["games", "game-reference"]],
  ["grading", ["grading", "exams", "managing-a-course"]],
  ["histories", ["check-history"]],
  ["history-files", ["file-formats"]],
  ["importing-notes", ["importing-notes", "lesson-syntax"]],
  ["impossibility", ["exploration"]],
  ["judging", ["exercises"]],
  ["large-explorations", ["large-runs"]],
  ["large-sweeps", ["large-runs"]],
  ["markdown-notes", ["lesson-syntax", "importing-notes"]],
  ["modules-for-cells", ["themes-and-components"]],
  ["mutants-and-trials", ["testing-services"]],
  ["notebook-exports", ["notebook"]],
  ["notebook-format", ["file-formats"]],
  ["offline", ["saved-work"]],
  ["package", ["package", "installation"]],
  ["real-databases", ["real-processes"]],
  ["saved-work", ["saved-work", "practice"]],
  ["scenes", ["scenes", "tour", "debugging"]],
  ["shrinking", ["testing-services"]],
  ["views", ["scenes"]],
  ["workbench", ["notebook"]],
  ["writing-lessons", ["writing-lessons", "lesson-syntax", "exercises", "upgrading"]],
  ["writing-protocols", ["protocols"]],
  [
    "your-own-course",
    [
      "your-own-course",
      "managing-a-course",
      "course-json",
      "themes-and-components",
      "languages",
      "publishing",
      "game-reference",
      "write-a-protocol",
    ],
  ],
]);

/** The pages that have the text of a page below `/docs/` today. For most, that is the page itself. */
export const successorsOfGuide = (slug: string) => movedGuides.get(slug) ?? ([slug] as const);

/** The slugs that no guide has any longer. */
export const removedGuides = [...movedGuides.keys()].filter((slug) => successorsOfGuide(slug)[0] !== slug);
