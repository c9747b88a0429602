import { renameImports } from "@lightcone/cells/former-names";
import { expect, test } from "vitest";
import { type Example, examplesIn, locate, pages, read, withOutputs } from "./examples.ts";
import { run } from "./run-examples.ts";

/** The examples of these pages need a browser or React. Tests of their packages run them. */
const elsewhere: Readonly<Record<string, string>> = {
  "packages/components/README.md": "packages/components/src/readme.manual.test.tsx",
  "packages/sandbox/README.md": "packages/sandbox/src/runs.browser.test.ts",
};

/** Pages with examples. */
const tested = pages.filter((page) => !(page in elsewhere) && examplesIn(read(page)).length > 0);

/** Groups the examples that run together: each independent example with those that continue it. */
function chainsOf(examples: readonly Example[]): readonly (readonly Example[])[] {
  const chains: Example[][] = [];
  for (const example of examples) {
    if (example.isContinued) chains.at(-1)!.push(example);
    else chains.push([example]);
  }
  return chains;
}

// If the new output is right, `npx vitest run --update test/manual` in this package writes it into the page.
test.each(tested)("the examples in %s print what the page says", async (path) => {
  const page = read(path);
  const outputs: string[] = [];
  for (const chain of chainsOf(examplesIn(page))) {
    for (const { code, output } of chain) expect(output !== null, code).toBe(code.includes("console.log("));
    outputs.push(...(chain[0]!.from === null ? await run(chain) : [""]));
  }
  await expect(withOutputs(page, outputs)).toMatchFileSnapshot(locate(path));
});

test("an extract is in the file that it names", () => {
  const extracts = tested.flatMap((page) => examplesIn(read(page))).filter(({ from }) => from !== null);
  expect(extracts).not.toEqual([]);
  for (const { code, from } of extracts) expect(renameImports(read(from!))).toContain(renameImports(code));
});

test("the examples that need a browser or React are run by tests of their packages", () => {
  for (const [page, file] of Object.entries(elsewhere)) {
    expect(examplesIn(read(page))).toHaveLength(1);
    expect(read(file)).toContain("../README.md");
  }
});
