/** Where the text of merged or split guides is today. Readers have saved edits of examples under their names. */

/**
 * The successors of each guide that was merged or split. An address leads to the first successor that has its anchor, and
 * otherwise to the first one. A guide that still exists is its own first successor.
 */
export const movedGuides: ReadonlyMap<string, readonly [string, ...string[]]> = new Map([
  ["accessibility", ["tour"]],
  ["async-code", ["exercises", "scenes", "testing-services", "simulation-model"]],
  ["check-history", ["check-history", "file-formats"]],
  ["checking", ["overview"]],
  ["concepts", ["overview"]],
  ["debugging", ["debugging", "tour"]],
  ["diagrams", ["debugging", "tour", "scenes", "check-history"]],
  ["drills", ["drills", "tour"]],
  ["exams", ["grading"]],
  ["exercises", ["exercises", "scenes", "writing-labs"]],
  ["gallery", ["lesson-syntax"]],
  ["game-reference", ["scenes"]],
  ["games", ["exercises", "scenes"]],
  ["grading", ["grading", "managing-a-course"]],
  ["histories", ["check-history"]],
  ["history-files", ["file-formats"]],
  ["importing-notes", ["importing-notes", "lesson-syntax"]],
  ["impossibility", ["exploration"]],
  ["installation", ["overview"]],
  ["judging", ["exercises", "scenes"]],
  ["labs", ["tour"]],
  ["large-explorations", ["exploration"]],
  ["large-runs", ["exploration"]],
  ["large-sweeps", ["exploration"]],
  ["mutants-and-trials", ["testing-services", "simulation-model"]],
  ["notebook", ["debugging"]],
  ["notebook-format", ["file-formats"]],
  ["package", ["simulation-model", "overview"]],
  ["practice", ["tour"]],
  ["presenting", ["managing-a-course"]],
  ["protocols", ["simulation-model"]],
  ["publishing", ["managing-a-course"]],
  ["reading-diagrams", ["debugging"]],
  ["real-processes", ["check-history"]],
  ["saved-work", ["tour"]],
  ["scenes", ["scenes", "tour", "debugging"]],
  ["shrinking", ["testing-services", "simulation-model"]],
  ["testing-async-code", ["testing-services", "simulation-model"]],
  ["testing-services", ["testing-services", "simulation-model"]],
  ["transactions", ["check-history"]],
  ["upgrading", ["managing-a-course"]],
  ["views", ["scenes"]],
  ["write-a-protocol", ["testing-services"]],
  ["writing-lessons", ["writing-lessons", "lesson-syntax", "exercises", "scenes", "managing-a-course"]],
  ["writing-protocols", ["simulation-model"]],
  [
    "your-own-course",
    [
      "your-own-course",
      "managing-a-course",
      "course-json",
      "themes-and-components",
      "languages",
      "scenes",
      "testing-services",
    ],
  ],
]);

/** The pages that have the text of a page below `/docs/` today. For most, that is the page itself. */
export const successorsOfGuide = (slug: string) => movedGuides.get(slug) ?? ([slug] as const);

/** The slugs that no guide has any longer. */
export const removedGuides = [...movedGuides.keys()].filter((slug) => successorsOfGuide(slug)[0] !== slug);
