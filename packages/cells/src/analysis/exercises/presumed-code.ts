/** Feedback that quotes the mistake of a wrong answer fits only an answer that has this code too. */
import { maskComments } from "../mask.ts";

const compact = (code: string): string => maskComments(code).replaceAll(/\s/g, "");

/** The quotations in a comment that its wrong answer has, and the solution lacks. */
export function listPresumedCode(feedback: string, wrong: string, solution: string): string[] {
  const quotations = [...feedback.matchAll(/`([^`]+)`/g)].map(([, code]) => code!);
  return quotations.filter((code) => hasCode(wrong, code) && !hasCode(solution, code));
}

export const hasCode = (answer: string, code: string): boolean => compact(answer).includes(compact(code));
