import { expect, test } from "vitest";
import { stripInternalExports } from "./internal-exports.ts";

test("an internal export is left out, and everything else stays", () => {
  const before = '/** The header. */\nexport { a } from "./a.ts";';
  const after = "\nexport type C = {\n  /** @internal */\n  c: 1;\n};\n";
  const internal = '\n/** @internal For the host. */\nexport { b } from "./b.ts";';
  expect(stripInternalExports(before + internal + after)).toBe(before + after);
});
