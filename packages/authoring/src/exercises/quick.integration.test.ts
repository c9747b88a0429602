import { join } from "node:path";
import { expect, test } from "vitest";
import { compileModule } from "../built/compile-module.ts";
import { loadLesson } from "../../test/load-lesson.ts";
import { judgeExercises } from "./judge-exercises.ts";

const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");

const loaded = await loadLesson(root, "sound");
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
const lesson = loaded.value;

const judge = (recorded?: Parameters<typeof judgeExercises>[2]) =>
  judgeExercises(
    lesson,
    { library: compileModule(join(root, "content/library.ts")), stallSeconds: 60 },
    recorded,
  );

test("a quick check judges the first wrong answer, and uses the recorded reasons of the others", async () => {
  const { judged } = await judge();
  const wrong = { ...judged[0]!.wrong, "adds-one": "of old", squares: "of old" };
  const recorded = [{ ...judged[0]!, wrong }];
  const quick = await judge({ recorded, quick: true });
  expect(quick.judged).toEqual([
    { ...judged[0], wrong: { "adds-one": judged[0]!.wrong["adds-one"], squares: "of old" } },
  ]);
});
