import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { checkOut } from "./checkout.ts";
import { compare } from "./compare.ts";
import { longer, printGrowth } from "./report.ts";

let printed;
beforeEach(() => {
  printed = [];
  const log = vi
    .spyOn(console, "log")
    .mockImplementation((line) => printed.push(line.trim().replaceAll(/ +/g, " ")));
  return () => log.mockRestore();
});

/** A repository whose only commit has one package. */
function repositoryWith(source, name = "simulation") {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), "lightcone bench é")));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  mkdirSync(join(cwd, "packages", name), { recursive: true });
  writeFileSync(join(cwd, "packages", name, "index.js"), source);
  const settings = ["user.name=test", "user.email=test@example.org", "commit.gpgsign=false"].flatMap(
    (one) => ["-c", one],
  );
  for (const command of ["init -q", "add .", "commit -qm first"])
    execFileSync("git", [...settings, ...command.split(" ")], { cwd });
  return cwd;
}

const measure = (only, context) =>
  compare("./fixtures/small.ts", {
    rounds: 1,
    earlier: null,
    isSelected: (title) => title === only,
    ...context,
  });

test("every round has a new process, and a slow side runs once", async () => {
  await measure("rivals", { rounds: 2 });
  expect(printed.slice(2, 4)).toEqual([
    "now 2.00 2.00 2.00 2 0.5 1 1.00",
    "slow 6.00 6.00 6.00 1 0.167 1 3.00",
  ]);
});

test(
  "the earlier side runs the commit's code, and different work gets no ratio",
  { tags: "deep" },
  async () => {
    const earlier = checkOut("HEAD", repositoryWith("export const simulate = 1;"));
    await expect(measure("library", { earlier })).rejects.toThrow(/now: .*function\n {2}HEAD: .*number/);
    expect(printed[3]).toMatch(/^HEAD .* different work$/);
  },
);

test.each([
  ["simulation", 'for import "simulate"'],
  ["other", '"@lightcone/simulation" is missing'],
])("a commit without the feature is left out (package %s)", { tags: "deep" }, async (name, reason) => {
  const earlier = checkOut("HEAD", repositoryWith("export const other = 1;", name));
  const [{ results }] = await measure("library", { earlier });
  expect(results.map(({ name }) => name)).toEqual(["now"]);
  expect(printed[0]).toContain(reason);
});

test("work that changes between rounds fails, and so does an exception", { tags: "deep" }, async () => {
  await expect(measure("unsteady", { rounds: 2 })).rejects.toThrow("different work");
  await expect(measure("broken")).rejects.toThrow(/"broken" \(now\) failed.*SyntaxError/s);
});

test("a missing commit and a missing git are explained", { tags: "git" }, () => {
  const repository = repositoryWith("");
  expect(checkOut("v9", repository)).toContain('does not find the commit "v9"');
  vi.stubEnv("PATH", repository);
  onTestFinished(() => vi.unstubAllEnvs());
  expect(checkOut("HEAD", repository)).toContain("needs git");
});

test("growth compares the median cost of one event", () => {
  const of = (title, events, seconds) => ({
    title,
    results: [{ name: "now", samples: seconds.map((cpuSeconds) => ({ cpuSeconds, work: { events } })) }],
  });
  printGrowth([of("Raft", 100, [9, 1, 2]), of(longer("Raft"), 200, [10, 14])]);
  expect(printed[1]).toBe("Raft 3.00");
});
