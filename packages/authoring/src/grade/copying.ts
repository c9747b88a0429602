/** Signs that a student has copied. None is a proof: a short answer has few natural forms. */
import { createHash } from "node:crypto";
import { normalizeSource } from "@lightcone/cells";
import { normalizeName } from "@lightcone/cells/exercises";
import type { Identities } from "./identities.ts";
import { nameOf, ownAnswer, takesCode, type Answer } from "./judge-answers.ts";
import type { Attempt, GradedClass } from "./judge-class.ts";
import { answersIn } from "./submissions/handed-in.ts";
import { fullName } from "./submissions/owners.ts";

/** Each stage of a lab asks about the same answer and the same solution, which are long. */
const codeKeys = new Map<string, string>();

/** Identifies code without its comments and layout, which are the first things that a copy changes. */
export function codeKey(code: string): string {
  const key = codeKeys.get(code) ?? createHash("sha256").update(normalizeSource(code)).digest("hex");
  codeKeys.set(code, key);
  return key;
}

export const isSolution = ({ subject, given }: Answer): boolean =>
  takesCode(subject) && codeKey(given.answer) === codeKey(ownAnswer(subject, "solution").given.answer);

/** One sentence for each sign. `course` is the title of the course here. */
export function signsOfCopying({ students }: GradedClass, identities: Identities, course: string): string[] {
  const attempts = students.flatMap((student) => student.attempts);
  return [
    ...equalAnswers(attempts, identities),
    ...borrowedVariants(attempts, identities),
    ...equalReceipts(attempts, identities),
    ...foreignReceipts(attempts, course),
  ];
}

const studentsIn = (attempts: readonly Attempt[]) =>
  [...Map.groupBy(attempts, ({ owner }) => owner.key).values()].map(([first]) => fullName(first!.owner));

const areSeveralTeams = (attempts: readonly Attempt[], { teamOf }: Identities) =>
  new Set(attempts.map(({ owner }) => teamOf(owner))).size > 1;

/** Namesakes get the same variants, so their right answers agree. If only receipts tell the name, any difference clears them. */
function mayBeOneAuthor(name: string, attempts: readonly Attempt[], identities: Identities): boolean {
  if (!areSeveralTeams(attempts, identities)) return false;
  const fits = attempts.map((attempt) => identities.fitOf(name, attempt));
  if (fits.includes("foreign") || fits.includes("similar")) return true;
  const copies = Map.groupBy(attempts, ({ receipt }) => JSON.stringify(answersIn(receipt)));
  return fits.includes("claimed") && [...copies.values()].some((group) => areSeveralTeams(group, identities));
}

function equalAnswers(attempts: readonly Attempt[], identities: Identities): string[] {
  return [...Map.groupBy(attempts, ({ subject }) => subject)].flatMap(([subject, answers]) => {
    if ("drill" in subject) return [];
    const groups = Map.groupBy(answers, ({ given }) => codeKey(given.answer));
    groups.delete(codeKey(ownAnswer(subject, "start").given.answer));
    groups.delete(codeKey(""));
    return [...groups.values()].flatMap((group) => {
      const names = studentsIn(group);
      if (isSolution(group[0]!))
        return [`${nameOf(subject)}: the reference solution, from ${names.join("; ")}`];
      return areSeveralTeams(group, identities)
        ? [`${nameOf(subject)}: the same answer from ${names.join("; ")}`]
        : [];
    });
  });
}

/** Variants for one name from several students, or for somebody else's. Marking may be anonymous, so the name is left out. */
function borrowedVariants(attempts: readonly Attempt[], identities: Identities): string[] {
  const uses = attempts.flatMap((attempt) =>
    (attempt.tries ?? []).map(({ student }) => ({ student, attempt })),
  );
  return [...Map.groupBy(uses, ({ student }) => normalizeName(student))].flatMap(([name, group]) => {
    const sent = [...new Set(group.map(({ attempt }) => attempt))];
    const senders = studentsIn(sent).join("; ");
    if (mayBeOneAuthor(name, sent, identities)) return `variants for the same name from ${senders}`;
    return sent.some((attempt) => identities.fitOf(name, attempt) === "foreign")
      ? `variants for another name than the student's, from ${senders}`
      : [];
  });
}

/** A note for the tables, if one of a student's attempts has somebody else's variants. */
export const borrowedNote = (attempts: readonly Attempt[], { fitOf }: Identities): string[] =>
  attempts.some((each) => each.tries?.some(({ student }) => fitOf(student, each) === "foreign"))
    ? ["Some variants are for another name than the student's."]
    : [];

function equalReceipts(attempts: readonly Attempt[], identities: Identities): string[] {
  const signed = attempts.filter(({ receipt }) => receipt.student && receipt.date);
  return [...Map.groupBy(signed, ({ receipt }) => JSON.stringify([receipt.student, receipt.date])).values()]
    .filter((group) => mayBeOneAuthor(group[0]!.receipt.student!, group, identities))
    .map(studentsIn)
    .map((names) => `a receipt with the same name and date from ${names.join("; ")}`);
}

function foreignReceipts(attempts: readonly Attempt[], course: string): string[] {
  const foreign = attempts.filter(({ receipt }) => (receipt.course ?? course) !== course);
  return [...Map.groupBy(foreign, ({ receipt }) => receipt.course)].map(
    ([title, group]) => `a receipt of the course "${title}", from ${studentsIn(group).join("; ")}`,
  );
}
