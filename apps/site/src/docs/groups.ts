import type { Guide } from "@lightcone/mdx/manual";

type GuideGroup = {
  /** Its anchor in `/docs/`. */
  readonly id: string;
  /** Released anchors that lead to the same place. */
  readonly formerIds?: readonly string[];
  readonly title: string;
  readonly slugs: readonly string[];
};

/** The sections of the manual, in reading order. A test compares them with the folder `docs` and with its overview. */
export const guideGroups: readonly GuideGroup[] = [
  { id: "start", title: "Start", slugs: ["overview"] },
  { id: "learn", title: "Learn", slugs: ["tour", "typescript", "debugging"] },
  {
    id: "teach",
    formerIds: ["write"],
    title: "Teach",
    slugs: ["your-own-course", "writing-lessons", "exercises", "managing-a-course", "grading"],
  },
  {
    id: "test-your-system",
    formerIds: ["test-a-protocol", "test-a-real-system"],
    title: "Test",
    slugs: ["testing-services", "check-history"],
  },
  {
    id: "reference",
    title: "Reference",
    slugs: [
      "lesson-syntax",
      "scenes",
      "drills",
      "writing-labs",
      "importing-notes",
      "themes-and-components",
      "languages",
      "simulation-model",
      "exploration",
      "commands",
      "course-json",
      "file-formats",
      "security",
      "troubleshooting",
      "changelog",
    ],
  },
  { id: "contribute", title: "Contribute", slugs: ["architecture", "code-style", "performance"] },
];

/** The first guide for each kind of reader. */
export const waysIn = [
  { reader: "For students", slug: "tour" },
  { reader: "For instructors", slug: "your-own-course" },
  { reader: "For engineers", slug: "testing-services" },
] as const;

/** The groups that have any of these guides. */
export const inGroups = (all: readonly Guide[]) =>
  guideGroups
    .map((group) => ({
      ...group,
      guides: group.slugs.flatMap((slug) => all.filter((guide) => guide.slug === slug)),
    }))
    .filter(({ guides }) => guides.length > 0);
