/** The first releases had no package, so their programs import from a clone's workspace. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { entryPoints } from "@lightcone/cli/entry-points";
import { releases, withReleasedFiles } from "@lightcone/config/releases";
import ts from "typescript";
import { expect, test } from "vitest";
import { root } from "../places.mjs";

/** The other modules are parts of our site and tools. */
const published = entryPoints().map(({ name }) => `@lightcone/${name}`);

/** The names that the published modules of a workspace export, as in `@lightcone/runtime: inspect`. */
function namesIn(workspace) {
  const files = new Map();
  for (const folder of readdirSync(join(workspace, "packages"))) {
    const inPackage = (path) => join(workspace, "packages", folder, path);
    const { name, exports = {} } = JSON.parse(readFileSync(inPackage("package.json"), "utf8"));
    for (const [path, file] of Object.entries(exports))
      if (typeof file === "string") files.set(name + path.slice(1), inPackage(file));
  }
  const modules = [...files].filter(([name]) => published.includes(name));
  const program = ts.createProgram(
    modules.map(([, file]) => file),
    {
      noLib: true,
      types: [],
      module: ts.ModuleKind.NodeNext,
      paths: Object.fromEntries([...files].map(([name, file]) => [name, [file]])),
    },
  );
  const checker = program.getTypeChecker();
  return modules.flatMap(([module, file]) =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
      .map(({ name }) => `${module}: ${name}`),
  );
}

test.for(releases.filter(({ version }) => version === undefined))(
  "the workspace has the names of the release $commit",
  { tags: ["deep", "git"] },
  async ({ commit }) => {
    const released = await withReleasedFiles(commit, ["packages"], namesIn);
    expect(released).toContain("@lightcone/runtime: openStanding");
    const present = new Set(namesIn(root));
    expect(released.filter((name) => !present.has(name))).toEqual([]);
  },
);
