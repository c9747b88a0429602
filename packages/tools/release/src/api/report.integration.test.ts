import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { changeOf } from "./change.mjs";
import { reportOf } from "./report.mjs";

const sources = {
  "ring.d.ts": `import type { Options } from "./options.js";
export declare function elect<State>(options: Options, state: State): State;
export declare class Ring { size: number }
export type State = { leader: string };`,
  "options.d.ts": `type Timing = { delayMs: number };
export type Options = { timing: Timing };
export {};`,
  "star.d.ts": `export { Ring } from "./ring.js";
export type State = { hub: import("./ring.js").State };`,
};

const entryPoints = [
  { name: "ring", file: "ring.d.ts" },
  { name: "star", file: "star.d.ts" },
];

let folder: string;
let checkedIn: string;

function report(files: Record<string, string>) {
  const own = mkdtempSync(join(folder, "types-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(own, path)), { recursive: true });
    writeFileSync(join(own, path), text);
  }
  return reportOf(own, entryPoints);
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "api-report-"));
  checkedIn = join(folder, "api-report.txt");
  writeFileSync(checkedIn, report(sources));
});

afterAll(() => rmSync(folder, { recursive: true }));

const changedLines = (change: string | null) => change?.split("\n").filter((line) => /^[-+][^-+]/.test(line));

test(
  "the gate shows a removed export, an added one, a lost value and a field that only a signature reaches",
  { tags: "git" },
  () => {
    const broken = report({
      "ring.d.ts": `${sources["ring.d.ts"]}\nexport declare const most: 9;`,
      "options.d.ts": sources["options.d.ts"].replace("delayMs: number", "delayMs?: string"),
      "star.d.ts": `export type { Ring } from "./ring.js";`,
    });
    const change = changeOf(checkedIn, broken);
    expect(changedLines(change)).toEqual([
      "+export const ring.most: 9;",
      "-    delayMs: number;",
      "+    delayMs?: string;",
      "-export star.Ring = ring.Ring;",
      "-export type star.State = {",
      "-    hub: ring.State;",
      "-};",
      "+export (only as a type) star.Ring = ring.Ring;",
    ]);
    expect(change).toContain("npm run api");
  },
);

test("moves, comments and the order of exports do not change the report", { tags: "deep" }, () => {
  const moved = report({
    "ring.d.ts": `export type { Elected as State } from "./inner/state.js";\nexport * from "./inner/elect.js";`,
    "inner/state.d.ts": `/** Who won. */\nexport type Elected = { leader: string };`,
    "inner/elect.d.ts": sources["ring.d.ts"].replace(/export type State.*/, ""),
    "inner/options.d.ts": sources["options.d.ts"],
    "star.d.ts": sources["star.d.ts"].split("\n").toReversed().join("\n"),
  });
  expect(changeOf(checkedIn, moved)).toBeNull();
});

test("an entry point without exports fails the gate", { tags: "deep" }, () => {
  expect(() => report({ ...sources, "star.d.ts": "export {};" })).toThrow("lightcone/star exports nothing");
});
