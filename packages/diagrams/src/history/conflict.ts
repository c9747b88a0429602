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

/** Many logs only number their clients, and "2 read 1" is hard to read. */
export const clientName = (client: string): string => (/^\d+$/.test(client) ? `client ${client}` : client);

const withName = <Call extends Named>(call: Call): Call => ({ ...call, client: clientName(call.client) });

/** The search for a witness can take quadratic time. */
const mostSearchedEvents = 5_000;

/**
 * Says who was told what in a history that is not linearizable. The sentence lists no allowed answers: the checker skips
 * orders that cannot help, so its list may be incomplete.
 */
export function conflictOf(history: readonly HistoryEvent[], evidence: Evidence): Conflict {
  const blocking = withName(evidence.blocking);
  const found = history.length <= mostSearchedEvents && wrongCallIn(history.map(withName), blocking).found;
  if (found) {
    const witness = history[found.witness.begun]!;
    // The checker may have seen a filtered copy, and an answer that it left out proves nothing.
    const wasChecked = evidence.prefix.linearization.some(
      ({ operation }) => operation.returned !== null && isSameCall(operation, witness),
    );
    if (wasChecked || found.witness.outcome === "fail")
      return { witness, sentence: brief(found.sentence, 400) };
  }
  const own = history.filter((event) => isSameCall(event, evidence.blocking)).map(withName);
  const sentence = wrongAnswerSentence(own, { ...evidence, blocking, allowed: undefined });
  return { witness: null, sentence: brief(sentence, 400) };
}
