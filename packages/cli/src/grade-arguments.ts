/** The arguments of `grade` and `gradescope`. A string is an error message. */
import type { GradeCommand, GradescopeCommand } from "@lightcone/authoring/commands";

const text = { type: "string" } as const;
export const gradeOptions = {
  out: text,
  marks: text,
  gradebook: text,
  column: text,
  feedback: text,
  assignment: text,
  seeds: text,
};

type Values = Readonly<Partial<Record<keyof typeof gradeOptions | "minutes", string>>>;

export function readGrade([path, ...more]: readonly string[], values: Values): GradeCommand | string {
  const { out = null, gradebook: file, column, marks, feedback, assignment, seeds } = values;
  if (path === undefined) return "The folder is missing: write grade FOLDER.";
  if (more.length > 0)
    return `Unexpected argument "${more.join(" ")}": the command judges the receipts in one folder. Put a name with spaces in quotes.`;
  if ((file === undefined) !== (column === undefined))
    return "--gradebook and --column need each other: write --gradebook EXPORT.csv --column NAME.";
  const gradebook = file && column ? { file, column } : undefined;
  return emptyOption(values) ?? { name: "grade", path, out, gradebook, marks, feedback, assignment, seeds };
}

export function readGradescope(
  [assignment, ...more]: readonly string[],
  values: Values,
): GradescopeCommand | string {
  const { out = "autograder.zip", seeds } = values;
  const minutes = Number(values.minutes ?? 10);
  if (assignment === undefined)
    return "The assignment is missing: write gradescope ASSIGNMENT, with its id in course.json.";
  if (more.length > 0) return `Unexpected argument "${more.join(" ")}": an autograder grades one assignment.`;
  if (!Number.isInteger(minutes) || minutes < 1)
    return `--minutes must be a positive whole number, but it is "${values.minutes}".`;
  return emptyOption(values) ?? { name: "gradescope", assignment, out, seeds, minutes };
}

/** An unset variable of the shell must not become a secret that everybody can guess. */
function emptyOption(values: Values): string | null {
  const [name] = Object.entries(values).find(([, value]) => value === "") ?? [];
  return name === undefined ? null : `The value of --${name} is empty.`;
}
