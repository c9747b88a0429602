/** Advises `longestDelayMs` to the author of an exercise whose scene allows only short delays. */
import type { LongDelaysQuestion, LongDelaysTrial } from "@lightcone/opponent";
import { isIncluded } from "@lightcone/mdx";
import type { Problem } from "../course/problem.ts";
import { askWithAnswer, inScene, type Scene } from "./ask-with-answer.ts";

const question: LongDelaysQuestion = { kind: "longDelays", longestDelayMs: 10_000 };

/** For a scene without other problems. */
export async function longDelayWarnings(scene: Scene): Promise<Problem[]> {
  const { quick, again } = scene.context;
  if (quick && !again) return [];
  const [trial] = await survivedTrials(scene);
  if (trial === undefined) return [];
  const message = `the opponent tries only short delays on the answers to \`${scene.exercise.id}\``;
  const details = [
    "So an answer that a late message breaks can pass. No delay of up to 10 s was found to break your solution.",
  ];
  return [{ ...adviceOn(scene, trial, message), details, severity: "warning" }];
}

/** A better message for a wrong answer that passes; null unless a long delay refutes it. */
export async function tooShortDelays(scene: Scene, { file }: Problem): Promise<Problem | null> {
  const answer = scene.exercise.wrong.find((one) => one.file === file);
  if (answer === undefined || (await survivedTrials(scene)).length === 0) return null;
  const trials = await askWithAnswer<LongDelaysTrial[]>(scene, answer, question);
  const trial = trials?.find(({ isRefuted }) => isRefuted);
  if (trial === undefined) return null;
  const message = `${file} passes, because the opponent tries only short delays`;
  const details = ["With delays of up to 10 s, this wrong answer fails, and your solution passes."];
  return { ...adviceOn(scene, trial, message), details };
}

/** Empty if no goal lacks the option, or if it would refute the solution. */
async function survivedTrials(scene: Scene): Promise<LongDelaysTrial[]> {
  if (isIncluded(scene.lesson.file)) return [];
  const trials = (await askWithAnswer<LongDelaysTrial[]>(scene, scene.exercise.solution, question)) ?? [];
  return trials.some(({ isRefuted }) => isRefuted) ? [] : trials;
}

function adviceOn(scene: Scene, trial: LongDelaysTrial, message: string): Problem {
  const { longestDelayMs: _, ...faults } = trial.faults;
  const fields = Object.entries(faults).map(
    ([kind, targets]) => `${kind}: ${JSON.stringify(targets).replaceAll('","', '", "')}`,
  );
  const goal = trial.case === undefined ? "the goal" : `the goal of the case “${trial.case}”`;
  return inScene(scene, {
    at: trial.case === undefined ? ["goal"] : ["cases", trial.case],
    message,
    hint: `Say how late a message can be. In ${goal}, write \`faults: { ${fields.join(", ")}, longestDelayMs: 10_000 }\`.`,
  });
}
