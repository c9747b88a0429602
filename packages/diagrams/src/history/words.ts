import { plainCount } from "@lightcone/base";
import {
  describeCall,
  type Evidence,
  failedIn,
  hasFailed,
  type Operation,
  operationsOf,
  type Verdict,
  wrongAnswerWords,
} from "@lightcone/histories";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import type { Finding } from "../shown/finding.ts";
import { duration, trimmed } from "../words/duration.ts";
import { inspect, isRecord } from "../words/inspect.ts";
import { brief } from "../words/visible.ts";
import { aligned, uncheckedIn } from "./aligned.ts";
import type { OperationFate } from "./drawing.ts";
import { effectsOf } from "./effects.ts";
import { byInvocation } from "./selection.ts";

/** Describes an operation in a few characters, like a specification's `describe`. */
export type Describe = (operation: Value, result: Value | undefined) => string;

/** A record without its braces: `unconfirmed: 3`. */
export const fieldWords = (record: Value): string => inspect(record, 60).replace(/^\{ ?(.+?) ?\}$/, "$1");

/** Like `describeCall`, but a result with fields has no braces: `read() → unconfirmed: 3`. */
export const describePlainly: Describe = (operation, result) =>
  result !== undefined && isRecord(result)
    ? describeCall(operation, undefined).replace(/\?$/, () => fieldWords(result))
    : describeCall(operation, result);

/** The description of an operation in diagrams and tables. */
export type Told = {
  readonly operation: Operation;
  readonly text: string;
  readonly fate: OperationFate;
  /** Its position in the order, counted from 1, and the state after it; null if it has none. */
  readonly effect: { readonly order: number; readonly state: string } | null;
  readonly sentence: string;
};

/** Describes the given operations; by default, all. */
export function tell(
  history: readonly HistoryEvent[],
  verdict: Verdict | null,
  describe: Describe,
  operations: readonly Operation[] = [...operationsOf(history), ...failedIn(history)].sort(byInvocation),
): readonly Told[] {
  const drawn = aligned(history, verdict);
  const effects = new Map(effectsOf(drawn).map((effect) => [effect.placement.operation.index, effect]));
  return operations.map((operation) => {
    if (hasFailed(operation)) {
      const failed = {
        operation,
        text: `${callText(operation, describe)} failed`,
        fate: "failed",
        effect: null,
      } as const;
      return {
        ...failed,
        sentence: sentenceOf({ ...failed, text: callText(operation, describe) }, 0, verdict),
      };
    }
    const { returned, result } = operation;
    const text = brief(describe(operation.operation, returned === null ? undefined : result), 80);
    const found = effects.get(operation.index);
    const effect = found ? { order: found.order, state: inspect(found.placement.state as Value, 40) } : null;
    const isBlocking = drawn?.kind === "illegal" && drawn.evidence.blocking.index === operation.index;
    const fate = isBlocking ? "blocking" : effect ? "placed" : returned === null ? "open" : "unplaced";
    const described = { operation, text, fate, effect } as const;
    return { ...described, sentence: sentenceOf(described, effects.size, drawn) };
  });
}

const callText = ({ operation }: Operation, describe: Describe) =>
  brief(describe(operation, undefined).replace(/ → \?$/, ""), 80);

function sentenceOf(
  { operation, text, fate, effect }: Omit<Told, "sentence">,
  count: number,
  verdict: Verdict | null,
): string {
  const { client, invokedAt, returnedAt } = operation;
  const time =
    returnedAt === null
      ? `invoked at ${duration(invokedAt)}, and never answered`
      : `from ${duration(invokedAt)} to ${duration(returnedAt)}`;
  const what = `${text} by client ${brief(client, 24)}, ${time}.`;
  if (fate === "blocking") return `${what} No order of the operations explains this answer.`;
  if (effect !== null)
    return `${what} It took effect as number ${effect.order} of ${count} and left ${effect.state}.`;
  if (fate === "failed") return `${what} It failed, so it must have no effect.`;
  if (fate === "open") return `${what} It need not have taken effect.`;
  if (verdict?.kind === "ok") return `${what} The check left out its answer.`;
  if (verdict?.kind !== "illegal") return what;
  return operation.returned! < verdict.evidence.prefix.events
    ? what
    : `${what} It comes after the part that can be explained.`;
}

/** A history as a table with one row per operation, for readers who prefer or need text. */
export type HistoryTable = {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly operation: number; readonly cells: readonly string[] }[];
};

/** The table of a history, or of some of its operations. Times are exact, in milliseconds. */
export function historyTable(
  history: readonly HistoryEvent[],
  verdict: Verdict | null,
  describe: Describe,
  operations?: readonly Operation[],
): HistoryTable {
  const milliseconds = (micros: number | null) => (micros === null ? "never" : trimmed(micros / 1_000, 3));
  return {
    columns: ["Invoked (ms)", "Returned (ms)", "Client", "Operation", "Took effect", "State afterwards"],
    rows: tell(history, verdict, describe, operations).map(({ operation, text, fate, effect }) => ({
      operation: operation.index,
      cells: [
        milliseconds(operation.invokedAt),
        milliseconds(operation.returnedAt),
        brief(operation.client, 24),
        text,
        effect === null ? unplaced[fate] : String(effect.order),
        effect?.state ?? "",
      ],
    })),
  };
}

const unplaced: Readonly<Record<OperationFate, string>> = {
  placed: "",
  blocking: "nowhere",
  open: "perhaps never",
  unplaced: "",
  failed: "must not: it failed",
};

export function summaryOf(history: readonly HistoryEvent[], verdict: Verdict | null): string {
  const operations = operationsOf(history);
  const failed = failedIn(history);
  const clients = new Set(history.map(({ client }) => client)).size;
  const beginning = `History of ${plainCount(operations.length + failed.length, "operation")} by ${plainCount(clients, "client")}${failed.length === 0 ? "" : ` (${failed.length} failed)`}`;
  if (verdict === null) return `${beginning}.`;
  if (verdict.kind === "ok") {
    const unchecked = uncheckedIn(operations, verdict.linearization);
    return unchecked === 0
      ? `${beginning}: linearizable, one order is shown.`
      : `${beginning}: the check left out ${plainCount(unchecked, "answer")}, and the rest is linearizable.`;
  }
  if (verdict.kind === "unknown") return `${beginning}: ${brief(verdict.why, 200)}`;
  return `${beginning}: not linearizable. ${reasonOf(verdict.evidence)}`;
}

/** Why a history is not linearizable. Names come from the user, so their length is limited. */
export const reasonOf = (evidence: Evidence): string => brief(wrongAnswerWords(evidence), 800);

/** The verdict on a history, for its caption. */
export function historyFinding(history: readonly HistoryEvent[], verdict: Verdict): Finding {
  if (verdict.kind === "unknown")
    return { tone: "open", verdict: "Not decided.", reason: brief(verdict.why, 200) };
  if (verdict.kind === "illegal")
    return {
      tone: "bad",
      verdict: "Not linearizable:",
      reason: reasonOf(verdict.evidence),
    };
  if (!history.some(({ kind }) => kind === "ok"))
    return {
      tone: "open",
      verdict: "Untested.",
      reason: "No operation succeeded, so no answer could be wrong.",
    };
  const unchecked = uncheckedIn(operationsOf(history), verdict.linearization);
  return {
    tone: "good",
    verdict:
      unchecked === 0
        ? "Linearizable."
        : `Linearizable, apart from ${plainCount(unchecked, "answer")} that the check left out.`,
    reason: verdict.linearization.length > 0 ? "The dots show one order that explains it." : "",
  };
}
