import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as commands from "./tidy/commands.ts";
import * as counts from "./tidy/counts.ts";
import * as dependencies from "./tidy/dependencies.ts";
import * as layout from "./tidy/layout.ts";
import * as links from "./tidy/links.ts";
import * as manifests from "./tidy/manifests.ts";
import { messageProblems } from "./tidy/messages.ts";
import * as sources from "./tidy/sources.ts";
import * as specs from "./tidy/specs.ts";
import { workspaceFiles } from "./workspace.ts";

const rules = {
  ...layout,
  ...sources,
  ...manifests,
  ...dependencies,
  ...specs,
  ...links,
  ...commands,
  ...counts,
};
const files = workspaceFiles();

// The command is a later layer, so only this test reads its help.
const { helpFor } = await import(
  /* @vite-ignore */ join(import.meta.dirname, "../../../../apps/cli/src/help.ts")
);

test("the checks get the files of the workspace", () => {
  expect(files.map(({ path }) => path)).toContain("packages/tools/config/src/tidy.test.ts");
});

describe("the workspace is tidy:", () => {
  test.each([
    ["the top level has only the agreed files and folders", rules.topLevelProblems],
    ["names are kebab-case", rules.kebabProblems],
    ["no name is vague", rules.vagueProblems],
    ["no test is skipped or focused", rules.skippedProblems],
    ["every test waits for its properties", rules.unawaitedProblems],
    ["no lint rule is switched off without a reason", rules.disabledProblems],
    ["no file contains a path of one machine", rules.machinePathProblems],
    ["protocols do not depend on their evidence", rules.evidenceProblems],
    ["package.json files agree with the layers", rules.layerProblems],
    ["every project has the version of the release", rules.versionProblems],
    ["every project has a README, and its entry points exist", rules.entryPointProblems],
    ["every project uses the shared presets", rules.presetProblems],
    ["pure packages are compiled as pure", rules.purityProblems],
    ["dependencies are pinned together", rules.pinProblems],
    ["every rule of a specification has a test", rules.specProblems],
    ["every message is in the catalog, and is used", messageProblems],
    ["every link in the manual has a target, in the package too", rules.linkProblems],
    ["every path that a guide names exists", rules.sourcePathProblems],
    ["every command in the manual exists", (all) => rules.commandProblems(all, helpFor)],
    ["the numbers and lists in the manual are up to date", rules.countProblems],
    [".nvmrc selects the Node that package.json requires", rules.nodeProblems],
    ["the lockfile names no registry", rules.lockProblems],
  ])("%s", (_, problems) => expect(problems(files)).toEqual([]));
});
