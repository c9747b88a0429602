import { hashText, type Receipt2 } from "@lightcone/cells/exercises";
import { judgeRequest } from "../src/exercises/judge-request.ts";
import { thisRelease } from "../src/compare/release.ts";
import { loadLesson } from "./load-lesson.ts";

/** The receipt that the page gives for an answer to an exercise of a lesson, by default the first, if the answer has this verdict. */
export async function receiptFor(
  root: string,
  slug: string,
  answer: string,
  verdict: string,
  id?: string,
): Promise<Receipt2> {
  const loaded = await loadLesson(root, slug);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const exercise = loaded.value.exercises.find((one) => id === undefined || one.id === id);
  const { chain, seed, budget } = judgeRequest(loaded.value, exercise!, answer);
  return {
    format: "lightcone-receipt",
    version: 2,
    lesson: slug,
    exercise: exercise!.id,
    answer,
    cells: chain.map(({ id, source }) => ({ id, hash: hashText(source) })),
    seed,
    budget,
    packages: { lightcone: thisRelease },
    verdict,
  };
}
