import { expect, test } from "vitest";
import { toyLibrary } from "../../test/toy-library.ts";
import { executeChain } from "./execute-chain.ts";

const library = { ...toyLibrary, modules: () => ({ "lightcone/numbers": { two: 2 } }) };
const run = (source: string, imports?: string[]) =>
  executeChain(
    { chain: [{ id: "a", source, imports }], seed: 1, budget: 10 },
    { library, realm: globalThis },
  );

test("a cell imports a module by its name", () => {
  expect(run('import { two } from "lightcone/numbers";\ntwo')).toMatchObject({
    outputs: [{ kind: "value", text: "2" }],
    error: null,
  });
});

test.each([undefined, ["lightcone/numbers"]])(
  "a former name gets its replacement, with the permits %j",
  (imports) => {
    expect(run('import { two } from "@lightcone/numbers";\ntwo', imports).error.hint).toContain(
      'Replace "@lightcone/numbers" with "lightcone/numbers".',
    );
  },
);

test.each([
  ['import { gone } from "lightcone/numbers";\ngone', '"lightcone/numbers" has no `gone`.'],
  ['import { two } from "lightcone/gone";\ntwo', 'There is no module "lightcone/gone" for cells.'],
])("the error of %j names the missing import", (source, message) => {
  expect(run(source).error).toMatchObject({ line: 1, message });
});
