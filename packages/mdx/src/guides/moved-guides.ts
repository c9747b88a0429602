/** Where the text of merged or split guides is today. Readers have saved edits of examples under their names. */

/**
 * The successors of each guide that was merged or split. An address leads to the first successor that has its anchor, and
 * otherwise to the first one. A guide that still exists is its own first successor.
 */
export const movedGuides: ReadonlyMap<string, readonly [string, ...string[]]> = new Map([
  ["async-code", ["async-code", "testing-async-code"]],
  ["checking", ["overview"]],
  ["debugging", ["debugging", "tour", "reading-diagrams"]],
  ["diagrams", ["reading-diagrams", "debugging", "tour", "scenes", "check-history"]],
  ["drills", ["drills", "practice"]],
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
  ["mutants-and-trials", ["testing-services"]],
  ["notebook-format", ["file-formats"]],
  ["package", ["package", "installation"]],
  ["saved-work", ["saved-work", "practice"]],
  ["scenes", ["scenes", "tour", "debugging"]],
  ["shrinking", ["testing-services"]],
  ["views", ["scenes"]],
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
