/** Finds the students who worked together, and checks whether a typed name belongs to the sender of a file. */
import { normalizeName } from "@lightcone/cells/exercises";
import { isSameName, isSimilarName, wordsOf } from "./drills/names.ts";
import type { Attempt, Student } from "./judge-class.ts";
import type { Mark } from "./marks.ts";
import type { Owner } from "./submissions/owners.ts";

export type Identities = {
  /** Equal for students who have worked together. */
  teamOf(owner: Owner): string;
  /** `claimed`: only the receipt says that the name is the sender's, as in anonymous marking. */
  fitOf(name: string, attempt: Attempt): "own" | "similar" | "claimed" | "foreign";
  /** Students who have each handed in a receipt with all their names, and whom no correction joins. */
  readonly declared: readonly (readonly Owner[])[];
};

export function identitiesOf(marks: readonly Mark[]): Identities {
  const teams = new Map<string, string>();
  const teamOf = ({ key }: Owner) => teams.get(key) ?? key;
  for (const { student, shares } of marks)
    if (student && shares) teams.set(student.owner.key, shares.owner.key);
  const declared = declaredTeams(marks.flatMap(({ student }) => student ?? [])).filter(
    (owners) => new Set(owners.map(teamOf)).size > 1,
  );
  for (const owners of declared) for (const { key } of owners) teams.set(key, teamOf(owners[0]!));
  const partners = Map.groupBy(marks, ({ student, shares = student }) => shares && teamOf(shares.owner));

  function fitOf(name: string, attempt: Attempt) {
    const { owner, receipt } = attempt;
    const own = namesOf(attempt);
    const team = partners.get(teamOf(owner)) ?? [];
    const known = [...own, ...(team.length > 1 ? team.map((mark) => mark.name) : [])];
    if (known.some((each) => isSameName(name, each))) return "own";
    if (known.some((each) => isSimilarName(name, each))) return "similar";
    const isUnknown = owner.label === null || own.length === 0 || mayBeUnknownGroup(attempt);
    return isUnknown && isSimilarName(name, receipt.student || owner.name) ? "claimed" : "foreign";
  }

  return { teamOf, fitOf, declared };
}

/** The names that a student has not typed. Anonymous marking has only an id, or in Moodle a word such as "Participant". */
function namesOf({ owner: { name, id, label, place }, rows }: Attempt): string[] {
  const names = label === null ? [place] : [name, ...rows.map((row) => row.name)];
  const isName = (each: string) => each !== id && wordsOf(each).length > 0;
  return names.filter((each) => isName(each) && (label?.platform !== "Moodle" || each.includes(" ")));
}

/** Only Moodle's worksheet lists the members. Canvas gives a group's file the group's name and the id of one member. */
function mayBeUnknownGroup({ owner: { name, label }, rows: [row], receipt }: Attempt): boolean {
  if (row !== undefined) return label?.platform === "Canvas" && !isSimilarName(row.name, name);
  const people = (receipt.student ?? "").split(/[,;&+/]| and /).filter((part) => wordsOf(part).length > 1);
  return people.length > 1 || /group|gr[uü]p|groep|\bteam|[eé]quip|\d/i.test(name);
}

function declaredTeams(students: readonly Student[]): Owner[][] {
  const signed = students.flatMap(({ attempts: [attempt] }) => {
    const typed = normalizeName(attempt?.receipt.student ?? "");
    if (attempt === undefined || wordsOf(typed).length < 3) return [];
    const name = namesOf(attempt).findLast((each) => isSimilarName(typed, each));
    return name === undefined ? [] : [{ typed, name, owner: attempt.owner }];
  });
  return [...Map.groupBy(signed, ({ typed }) => typed).values()]
    .filter((group) => group.some(({ name }) => !isSimilarName(name, group[0]!.name)))
    .map((group) => group.map(({ owner }) => owner));
}
