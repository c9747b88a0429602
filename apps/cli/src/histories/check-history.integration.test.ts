import { spawnSync } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { helpFor } from "../help.ts";
import { courseIn } from "../../test/built.ts";

const histories = join(import.meta.dirname, "../../test/fixtures/histories");

/** Runs `course check-history` in the folder of fixtures. Returns its exit status and the printed lines. */
const check = (...args: readonly string[]) => courseIn(histories, ["check-history", ...args]);

/** The notes on the data type and the initial value. */
const notes = ["", expect.stringMatching(/^Note: .*--model/), expect.stringMatching(/^Note: .*--initial/)];

describe("one history", () => {
  test("that is linearizable: prints one order with the states", async () => {
    expect(await check("explained.json")).toEqual({
      status: 0,
      printed: [
        "explained.json: 2 operations by 2 clients on a register (our own JSON; 1 with an unknown outcome)",
        "✓ linearizable. One possible order, with the state after each step:",
        "     1  c1  write(1) → ?  1",
        "     2  c2  read() → 1    1",
        "",
        "Note: The data type register was recognized from the operations (write, read) and their values. To choose another one, add --model.",
        "Note: The initial value is assumed to be null. To set another one, add --initial.",
      ],
    });
  });

  test("that is not: prints the impossible operation, the reason, and the longest linearizable beginning", async () => {
    expect(await check("stale-key.edn")).toEqual({
      status: 1,
      printed: [
        "stale-key.edn: 4 operations by 2 clients on a key-value (EDN; :fail means that the operation did not happen; 1 entry ignored)",
        '✗ not linearizable, because of its part "y".',
        '  Client 1 was told that put("y", "b") succeeded, but then read the older value "". Only "b" was allowed.',
        '  The 2 keys are checked separately: 1 valid and 1 not ("y").',
        "  The first 7 of 8 events are linearizable. One possible order of that part, with the state after each step:",
        '     1  1  put("y", "b")  "b"',
        ...notes,
      ],
    });
  });

  test("is read with the default of its format for :fail, or with the one in the arguments", async () => {
    expect(await check("refused-cas.log")).toMatchObject({ status: 1 });
    expect(await check("refused-cas.log", "--fail-means", "not")).toEqual({
      status: 0,
      printed: [
        "refused-cas.log: 2 operations by 2 clients on a cas-register (log lines; :fail means that the operation did not happen; 1 more failed)",
        "✓ linearizable. One possible order, with the state after each step:",
        "     1  0  read() → null  null",
        "     2  1  write(3)       3",
        ...notes,
      ],
    });
  });

  test("with an initial state", async () => {
    const at = async (...initial: string[]) => (await check("more/registers.edn", ...initial)).status;
    expect(await at("--initial", '{"x":0}')).toBe(0);
    expect(await at("--initial", "{}")).toBe(1);
    expect(await at()).toBe(0); // the recording does not contain the initial values
  });

  test("as a picture", async () => {
    const folder = await mkdtemp(join(tmpdir(), "lightcone-"));
    try {
      const file = join(folder, "history.svg");
      const { status, printed } = await check("stale-key.edn", "--svg", file);
      expect([status, printed.at(-1)]).toEqual([1, `The picture is in ${file}.`]);
      expect(await readFile(file, "utf8")).toMatch(/^<svg xmlns[^]*lc-fate-blocking[^]*<\/svg>\n$/);
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  test.each([
    ["more/none.edn", /^! more\/none\.edn {2}ENOENT/],
    ["more/unknown-object.edn", /^! more\/unknown-object\.edn:1 {2}No data type has the operation "fly"/],
  ])("that cannot be read: %s", async (file, sentence) => {
    const { status, printed } = await check(file);
    expect(status).toBe(2);
    expect(printed[0]).toMatch(sentence);
  });

  test("with a model that does not have its operations", async () => {
    const { status, printed } = await check("explained.json", "--model", "queue");
    expect([status, printed]).toEqual([
      2,
      [
        expect.stringMatching(
          /^! explained\.json:\d+ {2}The data type queue has no operation "write": it has enqueue and dequeue/,
        ),
        "    --model register  a register, with read and write",
        "    --model cas-register  a cas-register, with read, write and cas",
      ],
    ]);
  });

  test("is unknown if the search reaches its limit", async () => {
    expect(await check("refused-cas.log", "--limit", "1")).toEqual({
      status: 2,
      printed: [
        "refused-cas.log: 3 operations by 2 clients on a cas-register (log lines; :fail means that it may have happened)",
        "? unknown. The search stopped at its limit of 1 configuration: raise --limit, or check a shorter history.",
        ...notes,
      ],
    });
    expect((await check("refused-cas.log", "--limit", "1", "--summary")).printed).toEqual([
      "? refused-cas.log  3 operations on a cas-register: The search stopped at its limit of 1 configuration: raise --limit, or check a shorter history.",
      "1 history: 0 linearizable, 0 not, 1 unknown, 0 unreadable",
    ]);
  });
});

describe("a folder", () => {
  test("gives one line for each file, and totals", { tags: "deep" }, async () => {
    expect(await check(".", "--summary")).toEqual({
      status: 1,
      printed: [
        "✓ explained.json  2 operations on a register",
        expect.stringMatching(/^\? more\/cut\.edn .*cut off/),
        '✓ more/registers.edn  1 operation on a multi-register, with the initial value 0 for "x"',
        expect.stringMatching(/^! more\/unknown-object\.edn:1 {2}No data type/),
        "✗ refused-cas.log  3 operations on a cas-register: Client 1 was told that write(3) succeeded, but then client 0 asked for cas(3, 4) and was told false. Only true was allowed.",
        expect.stringMatching(/^✗ stale-key\.edn {2}4 operations on a key-value: Client 1 was told/),
        "6 histories: 2 linearizable, 2 not, 1 unknown, 0 unreadable, 1 unclear",
      ],
    });
  });

  test("may be a single file too", async () => {
    expect(await check("explained.json", "--summary")).toEqual({
      status: 0,
      printed: [
        "✓ explained.json  2 operations on a register",
        "1 history: 1 linearizable, 0 not, 0 unknown, 0 unreadable",
      ],
    });
    expect((await check("more/cut.edn", "--summary")).status).toBe(2);
  });

  test("needs --summary", async () => {
    expect(await check("more")).toEqual({
      status: 2,
      printed: ["more is a folder. To check all files in it, add --summary."],
    });
  });
});

describe("the command", () => {
  test.each([
    [[], "The file is missing: write check-history FILE, or check-history DIR --summary."],
    [["a", "b"], 'Unexpected argument "b": the command checks one file or folder.'],
    [["a", "--model", "bicycle"], 'There is no model "bicycle". The models are register, '],
    [["a", "--fail-means", "maybe"], '--fail-means must be "happened" or "not", but it is "maybe".'],
    [["a", "--initial", "{"], "--initial is not JSON: "],
    [["a", "--summary", "--svg", "b.svg"], "--svg draws a single history: remove --summary."],
    [["a", "--limit", "few"], '--limit must be a whole number from 1, but it is "few".'],
    [["a", "--level", "high"], 'There is no level "high". The levels are read-uncommitted, '],
    [["a", "--total", "1e999"], "--total must be a number"],
    [["a", "--html", "-"], "--html needs the name of a file"],
    [["a", "--lesson", "b"], 'The command "check-history" has no option --lesson.'],
  ])("rejects %j", async (args, mistake) => {
    const { status, printed } = await check(...args);
    expect(status).toBe(2);
    expect(printed[0]).toContain(mistake);
    expect(printed.join("\n")).toContain(helpFor("check-history").trimEnd());
  });

  test("works outside of a course, and returns its exit status", () => {
    const bin = join(import.meta.dirname, "../../bin/lightcone.mjs");
    const run = spawnSync(process.execPath, [bin, "check-history", join(histories, "stale-key.edn")], {
      cwd: tmpdir(),
      encoding: "utf8",
    });
    expect(run.stderr).toMatch(/^(\[\d+ s\] .*\n)*$/); // only progress, if the machine is busy
    expect(run.stdout).toContain("✗ not linearizable");
    expect(run.status).toBe(1);
  });
});
