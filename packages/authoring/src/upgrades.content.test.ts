/** Courses that earlier releases recorded, checked by today's command. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deep } from "@lightcone/config/covered";
import { latestRelease, releases } from "@lightcone/config/releases";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { built } from "../test/built.ts";
import { openCache } from "./cache/result-cache.ts";

const fixtures = join(import.meta.dirname, "../test/fixtures/upgrades");
const scratch = mkdtempSync(join(tmpdir(), "upgrades-"));
const cwd = join(scratch, "course");
const cache = openCache(join(scratch, "cache"), "test");
afterAll(() => rmSync(scratch, { recursive: true }));

function restore(release: string) {
  rmSync(cwd, { recursive: true, force: true });
  for (const folder of ["all-releases", release]) cpSync(join(fixtures, folder), cwd, { recursive: true });
}

async function run(...args: string[]) {
  let text = "";
  const status = await built.main(args, { cwd, cache, print: (part) => void (text += part) });
  return { status, text };
}

const ends = (status: number, part: string) => ({ status, text: expect.stringContaining(part) as string });
const read = (file: string) => readFileSync(join(cwd, file), "utf8");
const recording = (id: string) => `lessons/outputs/recorded/${id}.json`;
const lesson = "lessons/outputs/lesson.mdx";

function edit(file: string, from: string | RegExp, to: string) {
  expect(read(file)).toMatch(from);
  writeFileSync(join(cwd, file), read(file).replace(from, to));
}

const recorded = releases.map(({ commit }) => commit).filter((commit) => existsSync(join(fixtures, commit)));

test("the latest release has recorded the course", () => {
  expect(recorded, "The README of the fixtures says how to add it").toContain(latestRelease.commit);
});

describe.each(deep(["e2b1c9e"], recorded))("a course that release %s recorded", (release) => {
  beforeEach(() => restore(release));

  test("passes without a new recording", async () => {
    const words = ["e2b1c9e", "03b44aab"].includes(release)
      ? "note: cell `printed` has the same result"
      : "✓ claims";
    expect(await run("check")).toEqual(ends(0, words));
  });

  test("passes a quick check too", { tags: "deep" }, async () => {
    expect(await run("check", "--quick")).toEqual(ends(0, "✓ claims"));
  });

  test.each([
    ["run", /"fingerprint": "./, '"fingerprint": "x'],
    ["packed", '"seed": 1', '"seed": 2'],
    ["sweep", 'hits\\":5', 'hits\\":4'],
    ["exploration", '"distinct": 4', '"distinct": 5'],
    ["exploration", "3 nodes", "2 nodes"],
    ["exploration", "All is well", "All is fine"],
    ["printed", "complete: true", "complete: false"],
    ["printed", "not exhausted", "exhausted"],
    ["printed", "2 nodes; asynchronous", "2 nodes; synchronous"],
    ["history", '"illegal"', '"ok"'],
    ["judgment", "2 steps", "7 steps"],
    ["own", "large", "small"],
    ["own", "proper", "tidy"],
    ["own", "listens", "talks"],
    ["own", "bytes: 12", "bytes: 13"],
    ["own", " events: 3,", ""],
    ["own", "was slow", "was fast"],
    ["omitted", /"lines": /, '"lines": 1'],
    ["own-error", "today", "yet"],
    ["library-error", "of 2", "of 3"],
    ["exercises/quorum", /two quorums overlap|check 1/, "another check"],
  ])("fails if the result of %s was not %s", { tags: "deep" }, async (id, from, to) => {
    edit(recording(id), from, to);
    expect(await run("check")).toEqual(ends(1, "changed (- recorded, + now)"));
  });
});

describe("after a new recording", () => {
  beforeEach(async () => {
    restore("03b44aab");
    await run("record");
  });

  test("the course has no notes and no cache keys", async () => {
    expect((await run("check")).text).not.toMatch(/note|✗/);
    expect(read(recording("exercises/quorum"))).not.toContain("seal");
    expect(existsSync(join(cwd, "claims.lock.json"))).toBe(false);
  });

  test.each([
    ["history", /"why": ".*"/, '"why": "No order fits."'],
    ["printed", "timers fire", "timers expire"],
    ["run", /"gst": null,/, ""],
    ["own", "12, ", "12,\\n  "],
  ])("other wording, fields or layout in %s give a note", { tags: "deep" }, async (id, from, to) => {
    edit(recording(id), from, to);
    expect(await run("check")).toEqual(ends(0, `note: cell \`${id}\``));
  });

  test.each([
    ["exploration", /"bytes": \d+/, '"bytes": 1'],
    ["printed", /bytes: \d+/, "bytes: 1"],
    ["sweep", /"events": \d+/, '"events": 1'],
  ])("other costs in %s change no file", { tags: "deep" }, async (id, from, to) => {
    edit(recording(id), from, to);
    const before = read(recording(id));
    expect((await run("check")).text).not.toMatch(/note|✗/);
    expect((await run("record")).status).toBe(0);
    expect(read(recording(id))).toBe(before);
  });

  test("expect-throws may quote an earlier message of the library, but only the recorded one", async () => {
    edit(lesson, 'expect-throws="events"', 'expect-throws="are spent"');
    expect(await run("check")).toEqual(ends(1, "is used up"));
    edit(recording("library-error"), /"message": ".*"/, '"message": "All 2 steps are spent."');
    expect(await run("check")).toEqual(ends(0, "correct `expect-throws`"));
    expect(await run("record")).toEqual(ends(1, "is used up"));
  });

  test("a cell that throws another error of its own fails", { tags: "deep" }, async () => {
    edit(lesson, "There is no leader today.", "There is no quorum today.");
    expect(await run("check")).toEqual(ends(1, "`own-error` has changed"));
  });

  test("a newer version is neither read nor overwritten", async () => {
    edit(recording("own"), '"version": 1', '"version": 2');
    for (const command of ["check", "record"])
      expect(await run(command)).toEqual(ends(1, "Upgrade Lightcone"));
  });
});

describe("a course's claims", () => {
  beforeEach(() => restore("e2b1c9e"));

  test("are reproduced from TypeScript, with the public names", async () => {
    edit("claims.ts", "@lightcone/", "lightcone/");
    expect(await run("reproduce")).toEqual(ends(0, "all are as claimed"));
  });

  test("give a note for another sentence, and an error for another figure", async () => {
    edit("claims.json", "by adding", "as a sum");
    expect(await run("check", "--claim", "die")).toEqual(ends(0, "note: "));
    edit("claims.json", '"ours": 21', '"ours": 20');
    expect(await run("check", "--claim", "die")).toEqual(ends(1, "have changed"));
  });

  test("must be recorded, unless the library added them", { tags: "deep" }, async () => {
    edit("claims.ts", /$/, 'claims.push({ ...claims[0], id: "die.again" });');
    expect(await run("check", "--claims")).toEqual(ends(1, "Recordings are missing for claims"));
    edit("claims.ts", "die.again", "wars.visibility");
    expect(await run("check", "--claims")).toEqual(ends(0, "note: "));
  });

  test("are reported if they do not compile", async () => {
    edit("claims.ts", "export const", "export konst");
    expect(await run("reproduce")).toEqual(ends(2, "claims.ts cannot be loaded"));
  });

  test("are reported if there are none", async () => {
    rmSync(join(cwd, "claims.ts"));
    expect(await run("reproduce")).toEqual(ends(2, "has no claims"));
    expect(await run("check", "--claim", "die")).toEqual(ends(1, "has no claims"));
  });
});
