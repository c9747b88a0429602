/** The request that judges the answer to an exercise. The page of an assignment, `check` and `grade` all run this. */
import type { Baseline, OpponentSettings } from "@lightcone/base";
import { getVisibleSources, orderForJudging, insertTest, type Piece } from "./exercises/environment.ts";
import { createNotebook, type Notebook } from "./notebook.ts";
import type { CellText } from "./private-names.ts";

export type ExerciseTest = {
  readonly id: string;
  readonly title: string;
  readonly test: string;
  readonly seed: number;
  readonly budget: number;
  readonly imports?: readonly string[] | undefined;
  readonly forbids?: readonly string[] | undefined;
  readonly baseline?: Baseline | undefined;
};

/** The code of a lesson as its site has it. */
export type PublishedCode = {
  /** Inputs, cells and solutions. A graded exercise has its starter here. */
  readonly pieces: readonly Piece[];
  readonly graded: readonly ExerciseTest[];
};

type JudgedCell = CellText &
  Pick<ExerciseTest, "imports" | "forbids"> & {
    /** Whether each node of a run of services evaluates the cell for itself. */
    readonly isNodeMemory?: boolean | undefined;
  };

export type AnswerRequest = {
  readonly chain: readonly JudgedCell[];
  readonly seed: number;
  readonly budget: number;
  readonly opponent?: OpponentSettings | undefined;
};

const insertAnswer = (pieces: readonly Piece[], id: string, source: string): Piece[] =>
  pieces.map((piece) =>
    piece.id === id ? { id, source, original: piece.original ?? piece.source, scene: piece.scene } : piece,
  );

/** The code of a lesson, with the answer in its place and the test after it. */
export const createAnswerNotebook = (
  pieces: readonly Piece[],
  { id, test }: ExerciseTest,
  answer: string,
): Notebook => createNotebook(insertTest(getVisibleSources(insertAnswer(pieces, id, answer), id), id, test));

export function createAnswerRequest(
  pieces: readonly Piece[],
  exercise: ExerciseTest,
  answer: string,
): AnswerRequest {
  const { seed, budget, id, imports, forbids, baseline } = exercise;
  const { cells, getChain } = createAnswerNotebook(pieces, exercise, answer);
  const chain = orderForJudging(getChain, id).map((each) => {
    const { source, privateNames, scene } = cells.find((cell) => cell.id === each)!;
    return {
      id: each,
      source,
      ...(privateNames.length > 0 && { privateNames }),
      ...(each === id && imports && { imports }),
      ...(each === id && forbids && { forbids }),
      ...(scene && { scene, isNodeMemory: true as const }),
    };
  });
  return { chain, seed, budget, ...(baseline && { opponent: { baseline } }) };
}

export type JudgingPlan = {
  /** The graded exercises that the answer builds on. If one of them does not pass, its `error` is the result. */
  readonly earlier: readonly {
    readonly id: string;
    readonly request: AnswerRequest;
    readonly error: string;
  }[];
  readonly request: AnswerRequest;
};

/** Judges without any secret solution: `uses` has the student's own answers to other graded exercises, by their ids. */
export function planJudging(
  { pieces, graded }: PublishedCode,
  exercise: ExerciseTest,
  answer: string,
  uses: Readonly<Record<string, string>>,
): JudgingPlan {
  const others = graded.filter(({ id }) => id !== exercise.id);
  const own = others
    .filter(({ id }) => Object.hasOwn(uses, id))
    .reduce((all, { id }) => insertAnswer(all, id, uses[id]!), insertAnswer(pieces, exercise.id, answer));
  const request = createAnswerRequest(own, exercise, answer);
  const earlier = others.flatMap((other) => {
    const used = request.chain.find(({ id }) => id === other.id);
    const error = `This answer builds on the exercise “${other.title}”, which must pass first.`;
    return used ? [{ id: other.id, request: createAnswerRequest(own, other, used.source), error }] : [];
  });
  return { earlier, request };
}
