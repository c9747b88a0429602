/** A report advises the flags of the command. On the page, it advises the fields of the form instead. */
import { type CheckedReport, type Choice, printable, type Report } from "@lightcone/diagrams/reports";
import { type Field, fields, textOf } from "./form.ts";

const byFlag = new Map(Object.values(fields).map((field) => [field.flag, field]));

/** The words before a flag, and those that replace them. */
const verbs: Readonly<Record<string, string>> = {
  add: "set",
  try: "set",
  "use only": "set",
  "use check-history": "set",
  remove: "clear",
  "check-history with": "this page with",
  "the option": "",
};

/** Quoted text comes first, because it is a value from the reader's file. Then a flag, with the words before and after it. */
const advice = new RegExp(
  `"(?:[^"\\\\]|\\\\.)*"|(?:\\b(${Object.keys(verbs).join("|")}) )?(?<![\\w:-])(--[a-z][a-z-]*)(?: ([a-z][a-z-]*))?`,
  "gi",
);

export function inPageWords(text: string): string {
  return text
    .replace(
      advice,
      (all, before: string | undefined, flag: string | undefined, after: string | undefined, at: number) => {
        const field = flag === undefined ? undefined : byFlag.get(flag);
        if (field === undefined) return all;
        const verb = before === undefined ? "" : verbs[before.toLowerCase()];
        const words =
          `${verb} the option “${field.label}”${endingOf(field, after, verb === "set")}`.trimStart();
        const beginsSentence = /(?:^|\. )$/.test(text.slice(0, at));
        return beginsSentence ? words.charAt(0).toUpperCase() + words.slice(1) : words;
      },
    )
    .replace("The option for that is the option", "The option for that is")
    .replace("Remove the option.", "Clear the option.");
}

/** The word after a flag is its value, or the next word of the sentence. */
function endingOf(field: Field, word: string | undefined, isSetting: boolean): string {
  if (word === undefined) return "";
  if (!("choices" in field && Object.hasOwn(field.choices, word))) return ` ${word}`;
  return isSetting ? ` to ${word}` : ` set to ${word}`;
}

/** The report as the page shows it. Its doubt becomes a note, and `choicesOf` adds a button for it. */
export function forPage(report: Report): Report {
  if (report.kind === "stopped") return report;
  if (report.kind !== "checked") return { ...report, reason: inPageWords(report.reason) };
  const { doubt, ...rest } = report;
  const { why, notes, weaker, workload, transactions } = report;
  const withText = <Part extends { readonly text: string }>(part: Part) => ({
    ...part,
    text: inPageWords(part.text),
  });
  return {
    ...rest,
    why: why && inPageWords(why),
    notes: [...notes.map(inPageWords), ...(doubt ? [doubt.meaning] : [])],
    ...(weaker && { weaker: withText(weaker) }),
    ...(workload && { workload: { ...workload, checks: workload.checks.map(withText) } }),
    transactions: transactions && withReasons(transactions),
  };
}

type Transactions = NonNullable<CheckedReport["transactions"]>;

function withReasons(verdict: Transactions): Transactions {
  const withWhy = <Part extends { readonly why: string }>(part: Part) => ({
    ...part,
    why: inPageWords(part.why),
  });
  const levels = Object.entries(verdict.levels).map(([name, finding]) => [name, withWhy(finding)]);
  return {
    ...verdict,
    levels: Object.fromEntries(levels) as Transactions["levels"],
    anomalies: verdict.anomalies.map(withWhy),
  };
}

/** The ways to check a file again. */
export function choicesOf(report: Report): readonly Choice[] {
  if (report.kind === "checked") return report.doubt ? [{ ...report.doubt, meaning: "" }] : [];
  return report.kind === "stopped" ? [] : (report.choices ?? []);
}

/** The text of a choice's button. */
export const labelOf = ({ option, value, meaning }: Choice): string =>
  printable(
    `Set “${fields[option].label}” to ${textOf(option, value)}${meaning === "" ? "" : `: ${meaning}`}`,
  );
