/** The guides by audience, in reading order. A test compares them with the folder `docs` and with the table in the README. */
export const guideGroups = [
  {
    id: "learn",
    title: "Learn",
    slugs: [
      "write-a-protocol",
      "notebook",
      "diagrams",
      "simulation-model",
      "writing-protocols",
      "protocols",
      "saved-work",
      "offline",
      "notebook-exports",
      "notebook-format",
    ],
  },
  {
    id: "teach",
    title: "Teach",
    slugs: [
      "your-own-course",
      "writing-lessons",
      "classes",
      "themes-and-components",
      "modules-for-cells",
      "embedding",
      "publishing",
    ],
  },
  {
    id: "test-your-system",
    title: "Test your system",
    slugs: [
      "check-history",
      "history-files",
      "transactions",
      "real-databases",
      "package",
      "checking",
      "large-explorations",
      "large-sweeps",
      "performance",
    ],
  },
  { id: "contribute", title: "Contribute", slugs: ["architecture", "code-style", "security"] },
];
