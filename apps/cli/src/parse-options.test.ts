import { expect, test, vi } from "vitest";
import { requestOf } from "../test/request.ts";

test.each([
  ["build --out a --out=b", { out: "b" }, ["--out"]],
  ["merge parts --out a --out b", { out: "b" }, ["--out"]],
  [
    "test -w kafka --workload echo -- node --out a --out b",
    { judging: { workload: "echo" } },
    ["--workload"],
  ],
  ["build --out a --out a", { out: "a" }, []],
  ["check --claim a --claim b", { only: "claims", models: ["a", "b"] }, []],
  ["check --lesson a --lesson b --quick --quick", { slugs: ["a", "b"] }, []],
])("%s means %j, with warnings about %j", (line, command, warned) => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const read = requestOf(line.split(" "));
  const named = write.mock.calls.map(([text]) => /--\S+/.exec(text)[0]);
  write.mockRestore();
  expect([read, named]).toMatchObject([command, warned]);
});
