import { wrongAnswerSentence, wrongCallIn } from "@lightcone/checkers/wrong-answer";
import { callOf, type Evidence, type Operation, type Placement } from "@lightcone/histories";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { isSame } from "../same.ts";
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
    const checked = evidence.prefix.linearization.find(
      ({ operation }) => operation.returned !== null && isSameCall(operation, witness),
    );
    if (checked ? isConfirmed(checked, blocking) : found.witness.outcome === "fail")
      return { witness, sentence: brief(found.sentence, 400) };
  }
  const own = history.filter((event) => isSameCall(event, evidence.blocking)).map(withName);
  const sentence = wrongAnswerSentence(own, { ...evidence, blocking }); // a copy has no allowed answers
  return { witness: null, sentence: brief(sentence, 400) };
}

/**
 * The search takes anything with reads and writes for a register. That is right only if the checker's state after the
 * witness is the value that it wrote or read. A store may return its empty text as null, which is no other value.
 */
function isConfirmed({ operation: witness, state }: Placement, blocking: Operation): boolean {
  const { f, value, to } = callOf(witness.operation) ?? { f: "" };
  if (f === "append" || f === "add") return true;
  if (state === "" && blocking.result === null) return false;
  return [value, to, witness.result].some((each) => isSame(each, state as Value));
}
