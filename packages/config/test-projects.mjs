// Divides the test files among Vitest's projects, by what they need. Each project NAME has a cached target `test-NAME`, whose
// inputs are in the root's project.json. So a corrected word in a lesson or a guide reruns only the tests that read it.
import { corePackages } from "./layers.mjs";

/** Any folder, because a test file that the pattern missed would never run. */
export const testFiles = "**/*.test.{ts,tsx}";

/** A test shows its kind in its name, as in `exam.integration.test.ts`, or lies in a folder with the name of the kind. */
const ofKind = (/** @type {string} */ kind) => [`**/*.${kind}.test.{ts,tsx}`, `**/${kind}/${testFiles}`];

/** A file belongs to the first project that has a pattern for it. */
const patterns = {
  browser: ofKind("browser"),
  repository: [`packages/config/${testFiles}`],
  smoke: ofKind("smoke"),
  manual: ofKind("manual"),
  content: ofKind("content"),
  integration: ofKind("integration"),
  core: [`packages/{${corePackages.join()}}/${testFiles}`],
  platform: [testFiles],
};

export const testProjects = Object.entries(patterns).map(([name, include], index) => ({
  name,
  include,
  exclude: Object.values(patterns).slice(0, index).flat(),
}));
