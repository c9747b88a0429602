/**
 * The reasons why an answer fails: each failed check with its reason, as text that can be compared. The `signature` of
 * a judgment lists them in the order of the test.
 */
export function listReasons(signature: string): readonly string[] {
  try {
    const failures: unknown = JSON.parse(signature);
    return Array.isArray(failures) ? failures.map((failure) => JSON.stringify(failure)) : [];
  } catch {
    return []; // the answer passes, or the judgment was forged in the sandbox
  }
}

/** The same reasons in the order in which they get feedback. An untested check says least about the mistake, so it comes last. */
export function rankReasons(signature: string): readonly string[] {
  const rank = (reason: string) => (Object(JSON.parse(reason))[1] === "untested" ? 1 : 0);
  return listReasons(signature).toSorted((a, b) => rank(a) - rank(b));
}

/** A stored mistake. Recordings before version 4 have no patterns, so its reason alone identifies it. */
type Mistake = { readonly reason: string; readonly patterns?: readonly string[] | undefined };

type Failed = {
  readonly signature: string;
  /** The hash of the answer's pattern, if its probes could be replayed. */
  readonly pattern: string | undefined;
  /** Whether a check has said what is wrong, and not only that it fails. */
  isSpecific(reason: string): boolean;
};

/** More explanations than this would only confuse. */
const MOST_ALIKE = 2;

/** The mistakes with the answer's pattern. Without one, it is the mistake with the answer's first known reason, if only one has that. */
export function selectFeedback<Known extends Mistake>(
  { signature, pattern, isSpecific }: Failed,
  known: readonly Known[],
): readonly Known[] {
  const alike = known.filter(({ patterns }) => pattern !== undefined && patterns?.includes(pattern));
  if (alike.length > 0) return alike.length > MOST_ALIKE ? [] : alike;
  const byReason = rankReasons(signature)
    .map((reason) => known.filter((one) => one.reason === reason && (!one.patterns || isSpecific(reason))))
    .find((mistakes) => mistakes.length > 0);
  return byReason?.length === 1 ? byReason : [];
}
