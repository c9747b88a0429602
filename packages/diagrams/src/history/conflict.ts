import { wrongAnswerSentence, wrongCallIn } from "@lightcone/checkers/wrong-answer";
import type { Evidence, Operation } from "@lightcone/histories";
import type { HistoryEvent } from "@lightcone/simulation";
import { brief } from "../words/visible.ts";

type Named = Pick<Operation, "client" | "id">;

export type Conflict = {
  /** The operation that contradicts the wrong answer; null if no single one was found. */
  readonly witness: Named | null;
  readonly sentence: string;
};

export const isSameCall = (a: Named, b: Named | null): boolean => a.client === b?.client && a.id === b.id;

/** The search for a witness can take quadratic time. */
const mostSearchedEvents = 5_000;

/**
 * Says who was told what in a history that is not linearizable. The sentence lists no allowed answers: the checker skips
 * orders that cannot help, so its list may be incomplete.
 */
export function conflictOf(history: readonly HistoryEvent[], evidence: Evidence): Conflict {
  const { blocking, prefix } = evidence;
  const found = history.length > mostSearchedEvents ? null : wrongCallIn(history, blocking).found;
  // The checker may have seen a filtered copy, and an answer that it left out proves nothing.
  const wasChecked = (call: Named) =>
    prefix.linearization.some(({ operation }) => operation.returned !== null && isSameCall(operation, call));
  if (found && (found.witness.outcome === "fail" || wasChecked(found.witness)))
    return { witness: found.witness, sentence: brief(found.sentence, 400) };
  const own = history.filter((event) => isSameCall(event, blocking));
  return {
    witness: null,
    sentence: brief(wrongAnswerSentence(own, { ...evidence, allowed: undefined }), 400),
  };
}
