/** Says who was told what, and which earlier answer contradicts it. */
import { allowedResultsOf, brief, type Evidence } from "@lightcone/histories";
import type { HistoryEvent, Value } from "@lightcone/simulation";
import { type Call, callsOf, isBefore, valueRead, valueWritten } from "../shrink/anomalies/calls.ts";
import { operationWords } from "../shrink/operation-words.ts";
import { leadingName, participantName } from "./participant-name.ts";

/** Two answers that cannot both be right. `witness` is the other one. */
type Contradiction = { readonly witness: Call; readonly sentence: string };

/** One sentence about the answer that no order of the operations explains. */
export function wrongAnswerSentence(history: readonly HistoryEvent[], evidence: Evidence): string {
  const { blocking } = evidence;
  const { wrong, found } = wrongCallIn(history, blocking);
  if (found) return found.sentence;
  const { client, operation, result } = blocking;
  const allowed = allowedResultsOf(evidence);
  const told =
    result === null && allowed === undefined && !(wrong && isRead(wrong))
      ? `was told that ${operationWords(operation)} succeeded`
      : `asked for ${operationWords(operation)} and was told ${brief(result)}`;
  const objection =
    allowed === undefined
      ? "but no order of the operations allows that"
      : `but the earlier answers allow only ${allowed}`;
  return `${leadingName(client)} ${told}, ${objection}.`;
}

/** The refusal of a write that arrives after its value was read. Until then, no client has been told anything wrong. */
export function lateRefusalIn(history: readonly HistoryEvent[], { blocking }: Evidence): HistoryEvent | null {
  const { wrong, found } = wrongCallIn(history, blocking);
  const isLate = found?.witness.outcome === "fail" && found.witness.ended > wrong!.ended;
  return isLate ? history[found.witness.ended]! : null;
}

export function wrongCallIn(history: readonly HistoryEvent[], blocking: Evidence["blocking"]) {
  const calls = callsOf(history);
  const wrong = calls.find(({ client, id }) => client === blocking.client && id === blocking.id);
  return { wrong, found: wrong && contradictionOf(wrong, calls) };
}

/** Finds the contradiction in registers, and in lists, sets and texts that only grow. Null for other objects. */
export function contradictionOf(wrong: Call, calls: readonly Call[]): Contradiction | null {
  const others = calls.filter((call) => call !== wrong && call.key === wrong.key && call.begun < wrong.ended);
  const hasOnly = (...names: string[]) => others.every((call) => isRead(call) || names.includes(call.f));
  if (isRead(wrong) && hasOnly("write", "put", "cas")) return inRegister(wrong, others);
  return hasOnly("append", "add", "put") ? inCollection(wrong, others) : null;
}

export const isRead = ({ f }: Call): boolean => f === "read" || f === "get";

const valueOf = ({ arguments: named }: Call): Value => named["value"] ?? named["to"] ?? null;
const wordsOf = (call: Call): string => operationWords(call.arguments);

/** The subject of a second clause, which does not repeat a name as if it were someone else. */
const second = (call: Call, first: Call): string =>
  call.client === first.client ? "then" : participantName(call.client);

function inRegister(read: Call, others: readonly Call[]): Contradiction | null {
  const value = valueRead(read);
  const sources = others.filter((call) => valueWritten(call) === value);
  const possible = sources.filter(({ outcome }) => outcome !== "fail");
  if (sources.length > 0 && possible.length === 0) return refusedButSeen(sources.at(-1)!, read);
  const witness = others.findLast(
    (call) =>
      call.outcome === "ok" &&
      isBefore(call, read) &&
      (valueWritten(call) ?? valueRead(call) ?? value) !== value &&
      possible.every((source) => isBefore(source, call)),
  );
  if (!witness) return null;
  const first = isRead(witness)
    ? `read ${brief(witness.result)}`
    : `was told that ${wordsOf(witness)} succeeded`;
  const later = witness.client === read.client ? "then" : `then ${participantName(read.client)}`;
  const seen = `${possible.length > 0 ? "the older value " : ""}${brief(read.result)}`;
  return { witness, sentence: `${leadingName(witness.client)} ${first}, but ${later} read ${seen}.` };
}

const refusedButSeen = (witness: Call, read: Call): Contradiction => ({
  witness,
  sentence: `${leadingName(witness.client)} was told that ${wordsOf(witness)} failed, but ${second(read, witness)} read that value.`,
});

/** The items of a list, or the pieces of a text that each end in a semicolon. */
function itemsOf(result: Value): readonly Value[] | null {
  if (Array.isArray(result)) return result as readonly Value[];
  return typeof result === "string" && /^$|;$/.test(result) ? (result.match(/[^;]*;/g) ?? []) : null;
}

function inCollection(wrong: Call, others: readonly Call[]): Contradiction | null {
  const items = itemsOf(wrong.result);
  if (items === null) return null;
  const writes = [...others, wrong].filter((call) => !isRead(call));
  const got = `got ${brief(wrong.result)}`;
  for (const [place, item] of items.entries()) {
    const [witness, ...more] = writes.filter((call) => valueOf(call) === item);
    if (!witness || more.length > 0) continue;
    if (witness.outcome === "fail") return refusedButSeen(witness, wrong);
    if (items.indexOf(item) === place) continue;
    const sentence = `${leadingName(witness.client)} asked for ${wordsOf(witness)} once, but ${second(wrong, witness)} ${got}, which has it twice.`;
    return { witness, sentence };
  }
  if (writes.some(({ f }) => f === "put")) return null;
  const witness = writes.findLast(
    (call) =>
      call.outcome === "ok" &&
      isBefore(call, wrong) &&
      isTraceable(valueOf(call), wrong.result) &&
      !items.includes(valueOf(call)),
  );
  if (!witness) return null;
  const sentence = `${leadingName(witness.client)} was told that ${wordsOf(witness)} succeeded, but ${second(wrong, witness)} ${got}, which lacks it.`;
  return { witness, sentence };
}

/** Whether a value would be one of the items of a result that contains it. */
const isTraceable = (value: Value, result: Value): boolean =>
  typeof result === "string" ? itemsOf(value)?.length === 1 : typeof value !== "object";
