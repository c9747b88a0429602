import { posix } from "node:path";
import { expect, test } from "vitest";
import { testProjects } from "../test-projects.mjs";

test.each([
  ["packages/simulation/src/a.test.ts", "core"],
  ["packages/simulation/src/a.integration.test.ts", "integration"],
  ["apps/site/src/a.test.tsx", "platform"],
  ["apps/site/src/content.test.ts", "platform"],
  ["apps/site/src/a.content.test.ts", "content"],
  ["content/test/a.test.ts", "content"],
  ["packages/components/src/a.manual.test.tsx", "manual"],
  ["packages/authoring/test/manual/a.test.ts", "manual"],
  ["packages/tools/config/src/a.test.ts", "repository"],
  ["packages/tools/config/src/a.browser.test.ts", "browser"],
])("%s belongs only to the project %s", (path, project) => {
  const matches = (pattern) => posix.matchesGlob(path, pattern);
  const owners = testProjects.filter(
    ({ include, exclude }) => include.some(matches) && !exclude.some(matches),
  );
  expect(owners.map(({ name }) => name)).toEqual([project]);
});
