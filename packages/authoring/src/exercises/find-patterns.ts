/** Finds the probes of an exercise and the pattern of each wrong answer, by which a page recognizes a reader's mistake. */
import type { Probe } from "@lightcone/base";
import { selectProbes, toPattern } from "@lightcone/cells/exercises";
import type { Judgment } from "@lightcone/contract";
import { findFeedbackSource, type LessonExercise, type LessonIR } from "@lightcone/mdx";
import type { Problem } from "../course/problem.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { judgeRequest } from "./judge-request.ts";
import { readJudgmentIn } from "./judgment.ts";

export type Patterns = {
  readonly probes: readonly Probe[];
  /** The hash of each wrong answer's pattern, by the answer's name. */
  readonly patterns: Readonly<Record<string, string>>;
};

type WrongAnswer = LessonExercise["wrong"][number];

/** A wrong answer that fails the page's test. The final test is secret, so it gives no probes. */
export type Refuted = { readonly answer: WrongAnswer; readonly judgment: Judgment };

/** A page contains the probes of an exercise, and replays them after each failure. */
const MOST = { probes: 12, characters: 4_000 };

/** The first counterexample of each answer, as far as they fit. Answers with feedback of their own come first. */
export function collectProbes(refuted: readonly Refuted[]): Probe[] {
  const rank = ({ answer }: Refuted) => Number(answer.feedback === "");
  const found = refuted
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ judgment }) => judgment.probes?.[0] ?? []);
  const kept = new Map<string, Probe>();
  let characters = 0;
  for (const probe of found) {
    const text = JSON.stringify(probe);
    if (kept.has(text) || kept.size === MOST.probes || characters + text.length > MOST.characters) continue;
    kept.set(text, probe);
    characters += text.length;
  }
  return [...kept.values()];
}

/** Replays the probes as a page does. An answer whose replay fails has no pattern there either. */
export async function findPatterns(
  lesson: LessonIR,
  exercise: LessonExercise,
  refuted: readonly Refuted[],
  known: readonly Probe[],
  options: ExecuteOptions,
): Promise<Patterns> {
  const trials = refuted.map((one) => ({ ...one, probes: selectProbes(one.judgment.findings, known) }));
  const probed = trials.filter(({ probes }) => probes.length > 0);
  const requests = probed.map(({ answer, probes }) => ({
    ...judgeRequest(lesson, exercise, answer.text),
    opponent: { probes },
  }));
  const results = requests.length === 0 ? [] : await execute(requests, options);
  const patterns = trials.flatMap((trial) => {
    const { answer, judgment, probes } = trial;
    const replayed = probes.length === 0 ? "" : readJudgmentIn(results[probed.indexOf(trial)]!)?.signature;
    return replayed === undefined
      ? []
      : [[answer.name, toPattern(judgment.signature, probes, replayed).hash]];
  });
  return { probes: known, patterns: Object.fromEntries(patterns) };
}

/** A warning for each pattern that has more than one explanation. */
export function warnOfAlikeAnswers({ wrong, scene }: LessonExercise, { patterns }: Patterns): Problem[] {
  const refuted = wrong.filter(({ name }) => Object.hasOwn(patterns, name));
  const groups = Map.groupBy(refuted, ({ name }) => patterns[name]);
  return [...groups.values()].flatMap(([first, ...others]) => {
    const rival = others.find((one) => findFeedbackSource(one) !== findFeedbackSource(first!));
    if (rival === undefined) return [];
    const remedy = scene === undefined ? "a check" : "a case";
    return {
      file: rival.file,
      line: 1,
      column: 1,
      severity: "warning" as const,
      message: `this wrong answer fails exactly like wrong-${first!.name}.ts, so readers get feedback only as a guess, or none`,
      hint: `Add ${remedy} that only one of them fails, or give them different reasons with \`fails(sentence, { reason })\`. If one comment fits both, share it with \`/** @like wrong-NAME */\`.`,
    };
  });
}
