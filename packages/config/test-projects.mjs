// Divides the test files among Vitest's projects, by what they need. Each project NAME has a cached target `test-NAME`, whose
// inputs are in the root's project.json. So a corrected word in a lesson or a guide reruns only the tests that read it.
import { corePackages } from "./layers.mjs";

/** Any folder, because a test file that the pattern missed would never run. */
export const testFiles = "**/*.test.{ts,tsx}";

/** A file belongs to the first project that has a pattern for it. */
const patterns = {
  browser: ["**/*.browser.test.ts"],
  repository: [`packages/config/${testFiles}`],
  core: [`packages/{${corePackages.join()}}/${testFiles}`],
  // These read a guide or a README.
  manual: [
    `apps/site/src/docs/${testFiles}`,
    "apps/site/src/search/docs-search.test.ts",
    "apps/site-e2e/pictures/pictures.test.ts",
    `packages/authoring/test/manual/${testFiles}`,
    `packages/cli/src/reference/${testFiles}`,
    "packages/components/src/readme.test.tsx",
    "packages/lessons/src/text/syntax-guide.test.ts",
    "packages/release/src/{credits,entry-points}.test.ts",
  ],
  // These read the text of one of our lessons or labs, also by including it in a course of their own.
  content: [
    `content/${testFiles}`,
    "apps/site/src/{edited-lessons,lesson-notebooks,released-anchors,search/search-entries}.test.ts",
    "packages/authoring/src/check/{included,recorded-pictures,released-anchors,split-lessons}.test.ts",
    "packages/authoring/src/{compare/own-course,contained/cheating,publish/site-recordings,upgrades}.test.ts",
    "packages/authoring/src/labs/{degenerate-answers,shop-in-node,stage-scenes,syntax-lines}.test.ts",
    `packages/authoring/test/releases/${testFiles}`,
    "packages/cli/src/{courses/list-built-in,editor/editor,lab/lab,lab/student,new/copy}.test.ts",
    "packages/lessons/src/shared-parts/shared-parts.test.ts",
  ],
  platform: [testFiles],
};

export const testProjects = Object.entries(patterns).map(([name, include], index) => ({
  name,
  include,
  exclude: Object.values(patterns).slice(0, index).flat(),
}));
