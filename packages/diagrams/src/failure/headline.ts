/** The sentence above the scene of a failed check. Cells can print the account's own headline, so that one never changes. */
import {
  inOneLanguage,
  isText,
  orAbsent,
  orNull,
  record,
  translator,
  verdictMessages,
} from "@lightcone/base";
import { readExecution } from "@lightcone/simulation";
import { readShownHistory } from "../shown/history.ts";
import { duration } from "../words/duration.ts";
import { brief } from "../words/visible.ts";
import { type VerdictWording, wrongAnswerSentence } from "./wrong-answer.ts";

/** An answer may have made up every field. */
type Account = Readonly<
  Partial<Record<"headline" | "explanation" | "violation" | "execution" | "checked", unknown>>
>;
type Shown = { readonly type: string; readonly data: unknown };

type FailureHeadline = {
  readonly text: string;
  /** The sentences of a test or a protocol are not translated. */
  readonly writtenBy: "test" | "protocol" | "page";
};

type Violation = { readonly property: string; readonly deadlineMs?: number | null };

const isViolation = record({ property: isText, deadlineMs: orAbsent(orNull(Number.isFinite)) });

export function failureHeadline(
  account: Account,
  shows: Shown | null,
  t: VerdictWording = translator(verdictMessages),
): FailureHeadline {
  const { headline, explanation, violation } = account;
  if (typeof explanation === "string") return { text: explanation, writtenBy: "protocol" };
  if (isViolation(violation))
    return { text: inOneLanguage(() => violationSentence(violation as Violation, t)), writtenBy: "page" };
  const verdict = readShownHistory(account.checked ?? shows?.data)?.verdict;
  if (verdict?.kind === "illegal") {
    const execution = readExecution(account.execution ?? shows?.data);
    if (execution !== null)
      return {
        text: inOneLanguage(() => wrongAnswerSentence(verdict.evidence, execution, t)),
        writtenBy: "page",
      };
  }
  return { text: String(headline), writtenBy: "test" };
}

/** A term before a whole sentence, as in "strong accuracy: no node is suspected before it crashes". */
const formalName = /^[\p{L} -]{5,30}: (?=(?:\S+ ){3})/u;

function violationSentence({ property, deadlineMs }: Violation, t: VerdictWording): string {
  const rule = brief(property.replace(formalName, ""), 240);
  if (deadlineMs === undefined) return t("breaksRule", { rule });
  if (deadlineMs === null) return t("neverReaches", { goal: rule });
  return t("missesDeadline", { goal: rule, time: duration(1_000 * deadlineMs) });
}
