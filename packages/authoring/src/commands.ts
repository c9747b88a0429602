/** The commands that this package implements. Each is loaded when it runs. */
import type {
  CommandContext,
  LessonCommand,
  MatrixCommand,
  ReceiptCommand,
  GradeCommand,
  GradescopeCommand,
  ExamCommand,
  ReproduceCommand,
} from "./command/arguments.ts";

export { concludeCheck, type RunSummary } from "./check/summary.ts";
export type * from "./command/arguments.ts";

export const checkOrRecord = async (command: LessonCommand, context: CommandContext) =>
  (await import("./check/check-or-record.ts")).checkOrRecord(command, context);

export const printMatrix = async (command: MatrixCommand, { course, print }: CommandContext) =>
  (await import("./matrix/matrix-command.ts")).printMatrix(command, course, print);

export const checkReceipt = async ({ path }: ReceiptCommand, context: CommandContext) =>
  (await import("./grade/receipts/receipt.ts")).checkReceipt(path, context);

export const grade = async (command: GradeCommand, context: CommandContext) =>
  (await import("./grade/grade.ts")).grade(command, context);

export const writeAutograder = async (command: GradescopeCommand, context: CommandContext) =>
  (await import("./grade/gradescope/write-autograder.ts")).writeAutograder(command, context);

export const writeExam = async (command: ExamCommand, context: CommandContext) =>
  (await import("./exam/write-exam.ts")).writeExam(command, context);

export const reproduce = async (command: ReproduceCommand, context: CommandContext) =>
  (await import("./reproduce/reproduce.ts")).reproduce(command, context);

/** The title of the course in each readable receipt that one of these commands would judge. */
export async function courseTitlesIn(
  command: "receipt" | "grade",
  path: string,
): Promise<(string | undefined)[]> {
  const { readReceipt } = await import("./grade/receipts/read-receipt.ts");
  const { readHandedIn } = await import("./grade/submissions/handed-in.ts");
  const files =
    command === "receipt" ? [{ receipt: await readReceipt(path) }] : await readHandedIn(path).catch(() => []);
  return files.flatMap(({ receipt }) =>
    receipt === null || typeof receipt === "string" ? [] : [receipt.course],
  );
}
