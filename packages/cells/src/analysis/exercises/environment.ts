/** A cell of a lesson, or the answer to an exercise. */
export type Piece = {
  readonly id: string;
  readonly source: string;
  /** For an answer: the source that all other cells see, which is the reference solution or an answer that has passed. */
  readonly accepted?: string | undefined;
  /** The lesson's own code, if the reader may have changed the piece. */
  readonly original?: string | undefined;
  /** @internal For an answer: the id of the scene that its exercise names. */
  readonly scene?: string | undefined;
};

/**
 * The sources that the piece `id` sees. Only its own test sees an answer that is being written, so a wrong answer
 * breaks no other cell.
 */
export const getVisibleSources = (pieces: readonly Piece[], id: string) =>
  pieces.map(({ id: each, source, accepted = source, original, scene }) => ({
    id: each,
    source: each === id ? source : accepted,
    ...(original !== undefined && { original }),
    ...(scene !== undefined && { scene }),
  }));

/** Inserts the test of the exercise `id` after its answer. */
export const insertTest = <Source extends { readonly id: string; readonly source: string }>(
  sources: readonly Source[],
  id: string,
  test: string,
): readonly (Source | { readonly id: string; readonly source: string })[] =>
  sources.flatMap((one) => (one.id === id ? [one, { id: toTestId(id), source: test }] : [one]));

/**
 * The order in which an exercise is judged: the cells that the answer needs, the answer, other cells that the test
 * needs, and the test. The answer always runs, even if the test does not use its names, so that its errors are
 * reported.
 */
export function orderForJudging(getChain: (id: string) => readonly string[], id: string): readonly string[] {
  const own = getChain(id);
  return [...own, ...getChain(toTestId(id)).filter((each) => !own.includes(each))];
}

const suffix = "/test";

/** The id of an exercise's test. The ids of other cells contain no slash. */
export const toTestId = (exercise: string): string => exercise + suffix;

/** The exercise whose test has this id; null for any other id. */
export const parseTestId = (id: string): string | null =>
  id.endsWith(suffix) ? id.slice(0, -suffix.length) : null;
