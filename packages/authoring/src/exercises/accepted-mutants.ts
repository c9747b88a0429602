/** The surviving mutants that an author has read and found right. Each line of the file begins with the id of one. */
import { posix } from "node:path";
import type { LessonExercise } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { sha256 } from "../cache/result-cache.ts";
import { readIfPresent } from "../course/files.ts";
import { loadCompiler } from "../types/load-compiler.ts";
import type { Mutant } from "./mutate.ts";
import { tokensIn } from "./tokens.ts";

export type AcceptedMutant = { readonly id: string; readonly line: number };

export const acceptedFileBeside = (solution: string) =>
  posix.join(posix.dirname(solution), "accepted-mutants.txt");

/** A hash of the whole code, because an edit elsewhere can make a harmless change wrong. Layout, comments and quotes do not count. */
export function idOf({ text }: Mutant): string {
  const t = loadCompiler();
  const tokens = tokensIn(text, (node) => {
    if (t.isImportDeclaration(node) || t.isUnionTypeNode(node)) return ""; // formatters sort imports, and add a leading `|`
    const isWord = t.isIdentifier(node) || t.isLiteralExpression(node) || t.isTemplateLiteralToken(node);
    return isWord ? JSON.stringify(node.text) : null;
  });
  return sha256(tokens).slice(0, 8);
}

export async function readAccepted(
  course: Pick<CourseReader, "pathOf">,
  { solution }: LessonExercise,
): Promise<AcceptedMutant[]> {
  const text = (await readIfPresent(course.pathOf(acceptedFileBeside(solution.file)))) ?? "";
  return text
    .split(/[\r\n]/)
    .map((line, place) => ({ id: line.trim().split(/\s/)[0]!, line: place + 1 }))
    .filter(({ id }) => id !== "" && !id.startsWith("#"));
}
