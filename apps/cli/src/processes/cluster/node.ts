import { existsSync, mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { BoundedList } from "../bounded-list.ts";
import { type Context, sleep } from "../context.ts";
import type { Message } from "../message.ts";
import { readLines } from "./lines.ts";
import { ProcessGroup } from "./process-group.ts";
import { quoted, readMessage } from "./wire.ts";

export type LogLine = { readonly atMs: number; readonly text: string };

const MB = 2 ** 20;
const limits = { line: 16 * MB, unreadInput: 32 * MB, logLine: 2 ** 16, allLogs: 64 * MB };

/** The memory that a line of a log takes besides its text, in bytes. */
const lineOverhead = 80;

/** One node: its current process, and the log and the folder that outlast it. */
export class Node {
  state: "down" | "starting" | "running" | "paused" = "down";
  wasPaused = false;
  /** How often the node has been killed or paused. */
  outages = 0;
  onMessage: (message: Message, line: string) => void = () => {};
  readonly name: string;
  readonly log: BoundedList<LogLine>;
  private readonly context: Context;
  private readonly folder: string;
  private group: ProcessGroup | null = null;
  private takeUnfinishedLine = () => "";

  constructor(name: string, folder: string, context: Context) {
    this.name = name;
    this.folder = folder;
    this.context = context;
    this.log = new BoundedList(limits.allLogs / context.settings.nodes.length);
  }

  start(): void {
    const { settings, caller } = this.context;
    const env = { ...process.env, LIGHTCONE_DATA_DIR: this.folder };
    try {
      mkdirSync(this.folder, { recursive: true });
      this.group = new ProcessGroup(settings.program, settings.args, { cwd: caller.cwd, env });
    } catch (error) {
      return this.cannotStart(error as Error);
    }
    this.state = "starting";
    const { child } = this.group;
    this.takeUnfinishedLine = readLines(child.stdout, limits.line, (line, isWhole) =>
      this.read(line, isWhole),
    );
    const takeLogRest = readLines(child.stderr, limits.logLine, (line) => this.addToLog(line));
    child.on("error", (error) => this.cannotStart(error));
    child.on("close", (status, signal) => {
      this.addToLog(takeLogRest());
      if (this.state === "down") return;
      const how = signal === null ? `exited with status ${status}` : `was ended by ${signal}`;
      const advice = status === 0 ? " A node must keep reading its input until the test ends." : "";
      this.context.fail("crash", this.name, `${this.name} crashed: it ${how}.${advice}`);
    });
  }

  /** Returns false if the line is lost because too much input is waiting. */
  write(line: string): boolean {
    const { stdin } = this.group!.child;
    if (stdin.writableLength > limits.unreadInput) return false;
    stdin.write(`${line}\n`);
    return true;
  }

  pause(): void {
    this.state = "paused";
    this.wasPaused = true;
    this.outages++;
    this.group?.signal("SIGSTOP");
  }

  resume(): void {
    if (this.state !== "paused") return;
    this.state = "running";
    this.group?.signal("SIGCONT");
  }

  async kill(): Promise<void> {
    this.state = "down";
    this.outages++;
    await this.group?.kill();
  }

  /** Finds out why the node is silent. It closes the node's input, because most programs then exit and flush. */
  async explainSilence(): Promise<string> {
    const unfinished = this.takeUnfinishedLine();
    if (unfinished.trim() !== "")
      return `It wrote this without a newline: ${quoted(unfinished)}\nEnd each message with a newline, and then flush.`;
    const { child, closed } = this.group!;
    let late = "";
    this.state = "down";
    child.stdout.on("data", (chunk: string) => (late = (late + chunk).slice(-limits.logLine)));
    child.stdin.end();
    await Promise.race([closed, sleep(Math.max(5000, this.context.settings.timeoutMs), this.context.signal)]);
    if (!late.includes("in_reply_to"))
      return "Check that it reads its input line by line, replies, and flushes its standard output after each message.";
    return late.includes("\n")
      ? "Its reply appeared only after its input was closed, so a flush is probably missing. Flush the standard output after each message, as in Python's print(line, flush=True). If the program only starts slowly, raise --init-timeout."
      : "Its reply has no line ending. End each message with a newline, and then flush.";
  }

  private read(text: string, isWhole: boolean): void {
    const { context, name } = this;
    if (this.state === "down" || context.signal.aborted) return;
    if (!isWhole) {
      const message = `${name} flooded its standard output with more than ${limits.line / MB} MB on one line: ${quoted(text)}\nEnd each message with a newline, and split large ones.`;
      return context.fail("flood", name, message);
    }
    const line = text.trim(); // also removes a carriage return and a byte order mark
    if (line === "") return;
    const message = readMessage(line);
    if (typeof message === "string") context.fail("stray-output", name, `${name} printed ${message}`);
    else this.onMessage(message, line);
  }

  private addToLog(line: string): void {
    const { context, name, log } = this;
    const text = stripVTControlCharacters(line).trimEnd();
    if (text === "") return;
    log.push({ atMs: context.nowMs(), text }, line.length + lineOverhead);
    if (context.settings.logs.stderr) context.caller.onLog(`${name}: ${text}`);
    if (!log.isComplete)
      context.note(
        "log",
        `${name} flooded its standard error, so only the beginning and the end of its log were kept.`,
      );
  }

  private cannotStart({ code, message }: NodeJS.ErrnoException): void {
    const { program } = this.context.settings;
    const reasons: Readonly<Record<string, string>> = {
      EACCES: "It is not an executable file. Run chmod +x on it, or name its interpreter: -- python3 node.py",
      ENOENT: existsSync(resolve(this.context.caller.cwd, program))
        ? "The interpreter in its first line (#!) does not exist, or that line has a Windows line ending."
        : "There is no such program. Write the program and its arguments as separate words: -- python3 node.py",
    };
    this.context.fail(
      "cannot-start",
      null,
      `"${program}" cannot be started. ${reasons[code ?? ""] ?? message}`,
    );
  }
}
