import { isError, type LessonProblem } from "@lightcone/mdx";

/**
 * The stages of a scene's check, each of which relies on the earlier ones: the names that its exercise defines, its code, the
 * targets of its moves and requests, its checks, the verdict on the solution, its goal, the verdict on the starter, other plays, and its recordings.
 */
export const stages = [
  "names",
  "code",
  "targets",
  "checks",
  "solution",
  "goal",
  "starter",
  "plays",
  "recording",
] as const;

export type Stage = (typeof stages)[number];

/** A problem of the course, for its author. `details` are more lines about it, such as a difference. */
export type Problem = LessonProblem & {
  readonly details?: readonly string[];
  /** @internal Problems at different places have the same text here if one correction ends all of them. */
  readonly cause?: string | undefined;
  /** @internal The stage in the check of `scene` that has found the problem. By default, it is the first. */
  readonly stage?: Stage;
  /** @internal The ids of the checks that the solution fails. */
  readonly failedChecks?: readonly string[];
  /** @internal The request for which a node has no route. */
  readonly refused?: { readonly node: string; readonly request: string; readonly isFromClient: boolean };
  /** @internal An answer that must fail passes the checks of `scene`. */
  readonly isUnrefuted?: boolean;
  /** @internal Nothing is wrong, except that `record` has not run yet. */
  readonly isUnrecorded?: boolean;
};

export const asError = ({ severity: _, ...problem }: Problem): Problem => problem;

const formatPlace = ({ file, line, column }: Problem) => `${file}:${line}:${column}`;

export const placeAndMessage = (problem: Problem): string => `${formatPlace(problem)} ${problem.message}`;

/** Keeps the first problem of each cause. It lists the places of the others. A warning never stands for an error. */
export function foldByCause(problems: readonly Problem[]): Problem[] {
  const groups = Map.groupBy(problems, (problem) => problem.cause ?? placeAndMessage(problem));
  return [...groups.values()].map((group) => {
    const first = group.find(isError) ?? group[0]!;
    const [, ...others] = new Set([first, ...group].map(formatPlace));
    if (others.length === 0) return first;
    return { ...first, details: [...(first.details ?? []), `Also at ${others.join(", ")}.`] };
  });
}

/** A problem as the command prints it: position and message on the first line, then the details and the hint. */
export function formatProblem({
  file,
  line,
  column,
  message,
  hint,
  severity,
  details = [],
}: Problem): string {
  const lines = [
    `${file}:${line}:${column}  ${severity === "warning" ? "warning: " : ""}${message}`,
    ...details,
    hint,
  ];
  return lines.join("\n  ");
}
