import { expect, test } from "vitest";
import { withRelativeImports } from "./declarations.mjs";

const modules = new Map([["@lightcone/simulation/parts", "packages/simulation/src/parts.ts"]]);
const source = "packages/checkers/src/judge/index.ts";

test("declarations import our modules by relative paths, and name compiled files", () => {
  const text = `import type { Step } from "@lightcone/simulation/parts";
export * from "./verdict.ts";
export { words } from "../words.mjs";
export declare const first: import("./first.ts").First | import("node:fs").Stats;
`;
  expect(withRelativeImports(text, source, modules)).toEqual({
    text: `import type { Step } from "../../../simulation/src/parts.js";
export * from "./verdict.js";
export { words } from "../words.mjs";
export declare const first: import("./first.js").First | import("node:fs").Stats;
`,
    imports: [
      "packages/checkers/src/judge/first.ts",
      "packages/checkers/src/words.mjs",
      "packages/checkers/src/judge/verdict.ts",
      "packages/simulation/src/parts.ts",
    ],
  });
});

test("an import that only works in this repository fails the build", () => {
  const text = `import type * as builder from "@lightcone/site-builder";`;
  expect(() => withRelativeImports(text, source, modules)).toThrow("need @lightcone/site-builder");
});

test("refuses types of a package that an installation lacks", () => {
  expect(() => withRelativeImports('import { z } from "zod";', source, modules)).toThrow("need zod");
});
