import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { builtFile } from "@lightcone/authoring/built";
import { type Entry, jsonOf, printable, type Report, statusOf } from "@lightcone/histories/examine";
import {
  isFlawless,
  type Recording,
  type Result,
  resultEntry,
  resultOf,
  resultText,
  runTest,
  seriesText,
  titleOf,
  untestedIn,
} from "./index.ts";
import { startExaminer } from "../histories/examiner.ts";
import { historyCommand } from "../commands/check-history.ts";
import { progressLine } from "../histories/progress-line.ts";
import { untilInterrupted } from "../interruption.ts";
import type { TestCommand } from "../commands/test.ts";
import { prepareOutputs, writeOutputs } from "./test-outputs.ts";

/** Tests a program on real processes. The JSON and the exit status are those of `check-history`. */
export function testProgram(
  command: TestCommand,
  cwd: string,
  print: (text: string) => void,
): Promise<number> {
  const say = command.isJson ? () => {} : print;
  return untilInterrupted(async (signal) => {
    const entries: Entry[] = [];
    let error = await prepareOutputs(command, cwd);
    while (error === null) {
      const result = await testOnce(command, entries.length, cwd, signal);
      if (result.problem?.cause === "cannot-start") {
        error = result.problem.message;
        break;
      }
      say(`${entries.length > 0 ? "\n" : ""}${resultText(result)}`);
      entries.push(resultEntry(result));
      if (isFlawless(entries.at(-1)!) && !signal.aborted) {
        if (entries.length < command.testCount) continue;
        if (entries.length > 1) say(`\n${seriesText(entries)}`);
      }
      error = await writeOutputs(command, result, cwd, say);
      break;
    }
    const interruption = signal.aborted ? (signal.reason as number) : null;
    const run = { entries, error, interruption, untested: untestedIn(entries) };
    if (command.isJson) print(jsonOf(run));
    else if (error !== null) print(`! ${printable(error)}\n`);
    return statusOf(run);
  });
}

/** The output that may wait for a slow reader of the standard error. Later lines are left out. */
const maxWaitingBytes = 2 ** 23;

async function testOnce(
  command: TestCommand,
  index: number,
  cwd: string,
  signal: AbortSignal,
): Promise<Result> {
  const { settings, testCount } = command;
  const progress = progressLine(process.stderr);
  const onStatus = (status: string) =>
    progress.set(testCount > 1 ? `Test ${index + 1} of ${testCount}. ${status}` : status);
  const onLog = (line: string) => {
    progress.clear();
    if (process.stderr.writableLength < maxWaitingBytes)
      process.stderr.write(`${printable(line.replaceAll("\t", "  "))}\n`);
  };
  try {
    const recording = await runTest(
      { ...settings, ...programOf(command, cwd), seed: settings.seed + index },
      { cwd, signal, onStatus, onLog },
    );
    const named = { ...recording, settings: { ...settings, seed: recording.settings.seed } }; // as the user wrote it
    return resultOf(named, named.isComplete ? await judge(named, command, signal, onStatus) : null);
  } finally {
    progress.end();
  }
}

/** `lightcone` means this very command, which need not be on the PATH. */
function programOf({ settings: { program, args }, isBin }: TestCommand, cwd: string) {
  if (isBin && basename(program) === program && existsSync(resolve(cwd, program)))
    return { program: `./${program}`, args };
  return program === "lightcone"
    ? { program: process.execPath, args: [builtFile("lightcone"), ...args] }
    : { program, args };
}

async function judge(
  recording: Recording,
  { judging }: TestCommand,
  signal: AbortSignal,
  onStatus: (status: string) => void,
): Promise<Report | null> {
  const file = titleOf(recording);
  if (recording.history.length === 0)
    return {
      kind: "unreadable",
      file,
      line: null,
      reason:
        "The nodes ran, but there is nothing to check: with --rate 0, clients send no requests. Raise --rate.",
    };
  // The examiner returns the whole report only if the command asks for a page.
  const command = { ...historyCommand([file], {}), options: judging, html: file };
  const examiner = startExaminer();
  const { report } = await examiner.examine(
    { bytes: Buffer.from(recording.history.join("\n")), file, command, hint: null },
    signal,
    onStatus,
  );
  examiner.end();
  return report;
}
