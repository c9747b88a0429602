import type { Guide } from "@lightcone/mdx/manual";

type GuideGroup = {
  /** Its anchor in `/docs/`. */
  readonly id: string;
  /** A released anchor that leads to the same place. */
  readonly formerId?: string;
  readonly title: string;
  readonly slugs: readonly string[];
};

/** The sections of the manual, in reading order. A test compares them with the folder `docs` and with the README. */
export const guideGroups: readonly GuideGroup[] = [
  { id: "start", title: "Start", slugs: ["overview", "installation", "concepts"] },
  {
    id: "learn",
    title: "Learn",
    slugs: [
      "tour",
      "practice",
      "reading-diagrams",
      "typescript",
      "write-a-protocol",
      "notebook",
      "debugging",
      "labs",
      "saved-work",
      "accessibility",
    ],
  },
  {
    id: "teach",
    title: "Teach",
    slugs: [
      "your-own-course",
      "managing-a-course",
      "importing-notes",
      "presenting",
      "grading",
      "exams",
      "publishing",
      "upgrading",
      "changelog",
    ],
  },
  {
    id: "write",
    title: "Write",
    slugs: [
      "writing-lessons",
      "gallery",
      "scenes",
      "games",
      "async-code",
      "exercises",
      "drills",
      "writing-labs",
      "themes-and-components",
      "languages",
    ],
  },
  {
    id: "test-a-protocol",
    formerId: "test-your-system",
    title: "Test a protocol",
    slugs: ["testing-services", "testing-async-code", "exploration", "large-runs"],
  },
  {
    id: "test-a-real-system",
    title: "Test a real system",
    slugs: ["check-history", "transactions", "real-processes"],
  },
  {
    id: "reference",
    title: "Reference",
    slugs: [
      "commands",
      "course-json",
      "lesson-syntax",
      "game-reference",
      "simulation-model",
      "protocols",
      "file-formats",
      "package",
      "performance",
      "security",
      "troubleshooting",
    ],
  },
  { id: "contribute", title: "Contribute", slugs: ["architecture", "code-style"] },
];

/** The first guide for each kind of reader. */
export const waysIn = [
  { reader: "For students", slug: "tour" },
  { reader: "For instructors", slug: "your-own-course" },
  { reader: "For contributors", slug: "architecture" },
] as const;

/** The groups that have any of these guides. */
export const inGroups = (all: readonly Guide[]) =>
  guideGroups
    .map((group) => ({
      ...group,
      guides: group.slugs.flatMap((slug) => all.filter((guide) => guide.slug === slug)),
    }))
    .filter(({ guides }) => guides.length > 0);
