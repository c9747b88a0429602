import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { seedFile } from "./seed-file.ts";

const folder = mkdtempSync(join(tmpdir(), "seeds-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("a file of seeds begins empty, and keeps what is written", () => {
  const path = join(folder, "new", "seeds.json");
  expect(seedFile(path).read()).toEqual({});
  seedFile(path).write({ crash: [17] });
  expect(seedFile(path).read()).toEqual({ crash: [17] });
});

it.each(["utf8", "utf16le"] as const)(
  "it may be saved as %s with a byte order mark, but must hold seeds",
  (encoding) => {
    const path = join(folder, encoding);
    writeFileSync(path, '\uFEFF{ "crash": [4] }\r\n', encoding);
    expect(seedFile(path).read()).toEqual({ crash: [4] });
    writeFileSync(path, '\uFEFF{ "name": "my-project" }', encoding);
    expect(() => seedFile(path).read()).toThrow("is not a file of seeds");
  },
);
