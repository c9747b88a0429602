/** Answers are judged again only if something that their verdicts depend on has changed. */
import { tmpdir } from "node:os";
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { compiledFile, importCompiled } from "../../test/compiled.ts";
import { loadLesson } from "../load.ts";
import { openMemory } from "../memory/memory.ts";
import type { judgeExercises as Judge } from "./examine-exercises.ts";

const { judgeExercises } = await importCompiled<{ readonly judgeExercises: typeof Judge }>(
  "examine-exercises",
);
const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");
const folder = mkdtempSync(join(tmpdir(), "seals "));
afterAll(() => rmSync(folder, { recursive: true }));

const loaded = await loadLesson(root, "sound");
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
const lesson = loaded.value;

/** Judges the exercises of the lesson. `code` is the hash of everything that they depend on. Without a library, nothing can run. */
const judge = (
  code: string,
  recorded?: Parameters<typeof Judge>[2],
  library = "content/library.ts",
  isQuick = false,
) =>
  judgeExercises(
    lesson,
    {
      library: compiledFile(join(root, library)),
      stallSeconds: 60,
      memory: openMemory(join(folder, code), { thread: code, parts: code, "course/library": code }),
    },
    recorded,
    isQuick,
  );

test("a recorded verdict with a valid seal is used without judging again", async () => {
  const { judged, problems } = await judge("1");
  expect(problems).toEqual([]);
  const [one] = judged;
  expect(one).toMatchObject({ id: "double", seal: expect.stringMatching(/^[\w-]{22}$/) });

  const recorded = () => Promise.resolve(one!);
  expect(await judge("1", recorded, "none.ts")).toEqual({ judged, problems });
  await expect(judge("2", recorded, "none.ts")).rejects.toThrow("none.ts");
  const forged = () => Promise.resolve({ ...one!, solution: "another" });
  await expect(judge("3", forged, "none.ts")).rejects.toThrow("none.ts");
});

test("a quick check judges the first wrong answer, and uses the recorded reasons of the others", async () => {
  const { judged } = await judge("1");
  const wrong = { ...judged[0]!.wrong, "adds-one": "of old", squares: "of old" };
  const recorded = () => Promise.resolve({ ...judged[0]!, wrong });
  const quick = await judge("4", recorded, undefined, true);
  expect(quick.judged).toEqual([
    { ...judged[0], wrong: { "adds-one": judged[0]!.wrong["adds-one"], squares: "of old" }, seal: null },
  ]);
  expect((await judge("5", recorded)).judged[0]!.wrong).toEqual(judged[0]!.wrong);
});
