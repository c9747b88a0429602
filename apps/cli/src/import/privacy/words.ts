/** The words by which authors mark text that students must not see. */
import anyAscii from "any-ascii";
import { isObject } from "@lightcone/base";

/** A name as lower-case Latin words with spaces: `HW2_Lösung` becomes `hw 2 losung`. */
const wordsOf = (name: string): string =>
  anyAscii(name.normalize())
    .replace(/(?<=[a-z])(?=[A-Z\d])|(?<=[A-Z\d])(?=[A-Z][a-z])|(?<=\d)(?=[a-zA-Z])|(?<=[A-Z])(?=\d)/g, " ")
    .toLowerCase()
    .replace(/[^a-z\d]+/g, " ")
    .trim();

const solution =
  /\b(?:sol(?:ution|n)?s?|solved|(?<!\band )answers?|ans|(?:muster)?loe?sung(?:en)?|soluci?on(?:es)?|solucao|soluzion[ei]|corriges?|gabarito|resheni[eya]+|otvety|da an|jie da)\b/;
const exam =
  /\b(?:exams?|examen(?:es|s)?|examination|midterms?|quiz(?:zes)?|(?:probe)?klausur(?:en)?|prue?fung(?:en)?|ekzamen|kao shi|rubric|mark(?:ing)? scheme)\b|^finals?[ \d]*$|\b(?:hw|homework|sheet|lab|pset|test)[ \d]* key\b/;
const staff = /\b(?:instructors?|teachers?|staff|tutors?|graders?|tas?)\b/;
const secrecy = /\b(?:private|secret|hidden|internal|confidential|speaker|spoilers?|embargo|unreleased)\b/;

export const namesSolution = (name: string): boolean => solution.test(wordsOf(name));

/** Whether the name of a folder says that students have handed in its files. */
export const namesSubmissions = (name: string): boolean =>
  /\b(?:submitted|submissions|autograded|hand ?ins|abgaben|students? work)[ \d]*$/.test(wordsOf(name));

/** Whether the name of a class, a tag or a component says that only the staff reads its content. */
export const namesStaffOnly = (name: string): boolean =>
  staff.test(wordsOf(name)) || secrecy.test(wordsOf(name));

/** Whether an unknown tag, directive or component with this name may hide its content. */
export const mayHide = (name: string): boolean =>
  namesSolution(name) ||
  namesStaffOnly(name) ||
  /\b(?:hide|only|if|unless|when|after|release|gate|protect(?:ed)?|encrypt(?:ed)?|draft|todo|comment|remove|exclude|skip)\b/.test(
    wordsOf(name),
  );

/** What the name of a file or folder, or a title, looks like; null if it looks harmless. */
export function privateKindOf(name: string): string | null {
  const words = wordsOf(name);
  if (solution.test(words)) return "a solution";
  if (exam.test(words)) return "an exam";
  return /\b(?:instructors?|teachers?|staff|tas?) (?:only|notes?|guide|version)\b|^(?:instructor|teacher|secret|hidden|unreleased)s?$/.test(
    words,
  )
    ? "material for the staff"
    : null;
}

export const isOn = (value: unknown): boolean => /^(?:true|yes|on|1)$/i.test(String(value).trim());
export const isOff = (value: unknown): boolean => /^(?:false|no|off|0)$/i.test(String(value).trim());

/** All keys of some settings with their values, at any depth. */
export const entriesIn = (data: unknown): [string, unknown][] =>
  isObject(data) ? Object.entries(data).flatMap((entry) => [entry, ...entriesIn(entry[1])]) : [];

/** The first setting that turns solutions off, such as `hide_solutions: true` or `show-answers: false`. */
export const solutionSwitchIn = (data: unknown): string | undefined =>
  entriesIn(data).find(
    ([key, value]) =>
      namesSolution(key) && (/hid|remove|exclude|strip|^no/i.test(key) ? isOn(value) : isOff(value)),
  )?.[0];
