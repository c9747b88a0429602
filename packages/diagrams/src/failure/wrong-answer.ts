/** Tells a wrong answer with the words that the clients say in the scene. `conflictKinds` defines what each sentence may claim. */
import type { Translator, verdictMessages } from "@lightcone/base";
import type { Evidence, Operation } from "@lightcone/histories";
import type { Execution, Value } from "@lightcone/simulation";
import { operationWords, resultWords } from "../scene/part-words.ts";
import { inspect, isList, isRecord } from "../words/inspect.ts";
import { brief, readable } from "../words/visible.ts";
import { english } from "../words/wording.ts";

export type VerdictWording = Translator<typeof verdictMessages>;

/** A longer list of right answers would bury the wrong one. */
const MOST_ALLOWED = 3;

export function wrongAnswerSentence(evidence: Evidence, execution: Execution, t: VerdictWording): string {
  const { blocking, conflict, allowed } = evidence;
  const wrong = outcomeWords(blocking, execution, t, allowed !== undefined);
  const corrected = correctedWords(evidence, execution, t);
  if (conflict === undefined) return corrected ? `${corrected}.` : t("impossibleAnswer", { wrong });
  const other = outcomeWords(conflict.operation, execution, t);
  const call = callOf(conflict.operation, execution);
  switch (conflict.kind) {
    case "overwritten":
    case "stale":
      return corrected
        ? t("laterAnswer", { other, wrong: corrected })
        : t("outdatedAnswer", { other, wrong });
    case "missing":
      return t("incompleteAnswer", { other, wrong });
    case "dirty":
    case "refused":
      return t("refusedButDone", { ...call, wrong });
    case "duplicate":
    case "repeated":
      return conflict.operation.index === blocking.index
        ? t("itselfRepeated", { wrong: corrected ?? wrong })
        : t("otherRepeated", { ...call, wrong: corrected ?? wrong });
    case "overtaken":
      return t("overtakingAnswer", { other, wrong });
    case "incompatible":
      return t("incompatibleAnswers", { other, wrong });
  }
}

const callOf = (operation: Operation, execution: Execution) => ({
  client: brief(operation.client, 24),
  request: labelsOf(operation, execution).request ?? operationWords(operation.operation),
});

function outcomeWords(
  operation: Operation,
  execution: Execution,
  t: VerdictWording,
  needsResult = false,
): string {
  const call = callOf(operation, execution);
  const isQuestion = needsResult || /^(read|get|dequeue|pop)/.test(operationWords(operation.operation));
  if (operation.result === null && !isQuestion) return t("wasConfirmed", call);
  const answer = valueWords(labelsOf(operation, execution).reply ?? operation.result, t);
  return t("returned", { ...call, answer });
}

/** The wrong answer beside the right ones. Null if those are unknown, too many or too long, or if they would need labels. */
function correctedWords({ blocking, allowed = [] }: Evidence, execution: Execution, t: VerdictWording) {
  const hasLabel = labelsOf(blocking, execution).reply !== undefined;
  if (hasLabel || allowed.length === 0 || allowed.length > MOST_ALLOWED) return null;
  const values = [blocking.result, ...allowed];
  const plain = values.map((value) => valueWords(value, t));
  // Plain words do not distinguish null from an empty list, for example.
  const words = new Set(plain).size === plain.length ? plain : values.map((value) => inspect(value, 60));
  if (words.some((text) => text.includes("…"))) return null;
  return t("returnedInstead", {
    ...callOf(blocking, execution),
    answer: words[0]!,
    allowed: { or: words.slice(1) },
  });
}

function valueWords(value: Value, t: VerdictWording): string {
  if (value === null || value === "" || (isList(value) && value.length === 0)) return t("nothing");
  const text = resultWords(value, english);
  return typeof value === "number" || typeof value === "boolean" ? text : t("quoted", { text });
}

/** The author's labels for the request of an operation, and for the reply that has ended it. */
function labelsOf(
  { client, id, returnedAt }: Operation,
  { nodes, envelopes, messages, appearance }: Execution,
) {
  const own = envelopes.filter(({ message }) => {
    const fields = messages[message] ?? null;
    return isRecord(fields) && fields["id"] === id;
  });
  const labelOf = (envelope: (typeof own)[number] | undefined) => {
    const label = envelope && appearance?.labels?.[envelope.message];
    return label ? readable(label, 60) : undefined;
  };
  return {
    request: labelOf(own.find(({ from }) => nodes[from] === client)),
    reply: labelOf(own.find(({ to, arrivesAt }) => nodes[to] === client && arrivesAt === returnedAt)),
  };
}
