import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Receipt2 } from "@lightcone/cells/exercises";
import { courseIn } from "../../test/course-in.ts";
import { receiptFor } from "../../test/receipt-for.ts";
import { thisRelease } from "../compare/release.ts";
import recorded from "../../test/fixtures/arithmetic/content/lessons/sound/recorded/exercises/double.json" with { type: "json" };

const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");

/** Runs the command in the fixture. Returns its exit status and output. */
async function course(...args: readonly string[]) {
  const { status, printed } = await courseIn(root, args);
  return { status, printed: `${printed.join("\n")}\n` };
}

describe("check", () => {
  test("accepts exercises if right answers pass and wrong ones get their own feedback", async () => {
    expect(await course("check", "--lesson", "sound")).toEqual({
      status: 0,
      printed: "✓ sound  2 cells, 0 events\n",
    });
  });

  test("reports each answer with an unexpected verdict", async () => {
    const { status, printed } = await course("check", "--lesson", "broken");
    expect(status).toBe(1);
    expect(printed.split("\n").filter((line) => line.startsWith("content/"))).toEqual([
      "content/lessons/broken/exercises/easy/start.ts:1:1  the initial code of `easy` passes",
      "content/lessons/broken/exercises/easy/solution.ts:1:1  the solution of `easy` fails",
      "content/lessons/broken/exercises/twins/right-seven.ts:1:1  this right answer of `twins` fails",
      "content/lessons/broken/exercises/twins/wrong-right.ts:1:1  this wrong answer of `twins` passes",
      "content/lessons/broken/exercises/twins/wrong-three.ts:1:1  wrong-five.ts has no feedback to share",
      "content/lessons/broken/exercises/throws/test.ts:1:1  the test of `throws` returns no judgment",
      expect.stringMatching(
        /^content\/lessons\/broken\/exercises\/throws\/wrong-throws\.ts:2:\d+ {2}this wrong answer of `throws` cannot be judged: SyntaxError/,
      ),
    ]);
    expect(printed).toContain("✗ it is even: 3 is odd.");
  });
});

describe("a receipt", () => {
  const answer = "const double = (n: number): number => n + n;\n";
  let folder: string;
  let receipt: Receipt2;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "receipt-"));
    receipt = await receiptFor(root, "sound", answer, recorded.solution); // all answers that pass have this verdict
  });
  afterAll(() => rm(folder, { recursive: true }));

  /** Judges a text as a receipt. In the output, FILE replaces the name of the file. */
  async function judged(text: string) {
    const file = join(folder, "receipt.json");
    await writeFile(file, text);
    const { status, printed } = await course("receipt", file);
    return { status, printed: printed.replaceAll(file, "FILE") };
  }
  const changed = (part: Partial<Record<keyof Receipt2, unknown>>) =>
    judged(JSON.stringify({ ...receipt, ...part }));

  test("gives the same verdict again", { tags: "deep" }, async () => {
    expect(await judged(JSON.stringify(receipt))).toEqual({
      status: 0,
      printed: `✓ FILE: the answer to "double" of "sound" passes, with the same verdict.\n`,
    });
  });

  test("is rejected if its answer fails or its verdict differs", async () => {
    const forged = await changed({ answer: "const double = (n: number) => n + 1;" });
    expect(forged.status).toBe(1);
    expect(forged.printed).toContain('the answer to "double" of "sound" fails.');
    expect(forged.printed).toContain("✗ it doubles every number: Twice 3 is not 4.");
    expect(forged.printed).toContain("The answer was edited after the receipt was made.");
    const other = await changed({ verdict: "0123456789abcdef" });
    expect(other.status).toBe(1);
    expect(other.printed).toContain("passes, but with a different verdict.");
  });

  test("lists the changes since it was made", { tags: "deep" }, async () => {
    const { status, printed } = await changed({
      cells: receipt.cells.map((cell) => (cell.id === "given" ? { ...cell, hash: "1-0" } : cell)),
      packages: { lightcone: "9.9.9" },
    });
    expect(status).toBe(0);
    expect(printed).toContain('The cell "given" has changed.');
    expect(printed).toContain(`made with Lightcone 9.9.9. The version here is ${thisRelease}.`);
  });

  test("has no verdict if its answer does not run", { tags: "deep" }, async () => {
    const { status, printed } = await changed({ answer: "const double = (" });
    expect(status).toBe(1);
    expect(printed).toContain("cannot be judged");
  });

  test("is rejected if it is unreadable or the course does not have its exercise", async () => {
    expect(await judged("7")).toEqual({
      status: 2,
      printed: "✗ FILE: this is not the receipt of an exercise. Name the file of the receipt.\n",
    });
    expect(await changed({ exercise: "triple" })).toEqual({
      status: 2,
      printed:
        '✗ FILE: the course has no exercise "triple", neither in the lesson "sound" nor in any other. If it has a new id, add the old one to its `formerIds`.\n',
    });
    expect((await course("receipt", join(folder, "none.json"))).status).toBe(2);
    expect((await course("receipt")).printed).toContain("The file is missing: write receipt FILE.");
  });
});
