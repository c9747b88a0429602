import { spawn, type ChildProcess } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { mostMegabytes } from "../execute/limits.ts";
import { openPatience, type Patience } from "../execute/patience.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import { optimizeLater } from "../built/optimize-later.ts";

export type Task = {
  /** The number of the script for the realm. Only the first task with this number has its `code`. */
  readonly script: number;
  readonly code?: string;
  /** The chain to run, as JSON. */
  readonly request: string;
  readonly mostMs: number;
};

/** The second barrier, behind the realm: no files, network, programs or threads, and no new code in Node's own realm. */
const barrier = [
  "--permission",
  "--disallow-code-generation-from-strings",
  "--experimental-vm-modules", // without it, the process cannot choose how `import()` fails
  "--no-warnings",
];

/** V8 optimizes each realm again. Doing that later halves the time of a test with a thousand runs. */
const speed =
  optimizeLater.length > 0 ? [...optimizeLater, "--min-semi-space-size=16", "--single-threaded-gc"] : [];

/**
 * An answer that makes progress is stopped after this multiple of the time that it may stall. The opponent's search ends by
 * itself, so its limit is only for code that wastes time in every event.
 */
const mostStalls = { test: 10, search: 120 };

export type ProcessLimits = {
  /** The memory for objects. */
  readonly megabytes?: number;
  /** The value of `performance.now()` at which every test ends. */
  readonly deadlineMs?: number;
};

export type JudgingProcess = {
  /**
   * Runs a request in a new realm with this code. Returns the result as JSON, or null if the process has ended.
   * @throws {Stall} if the answer makes no progress. Its cause is a sentence about the loop, if one is known.
   * @throws {LibraryError} if the first realm cannot be made.
   */
  run(code: string, request: string, kind?: keyof typeof mostStalls): Promise<string | null>;
  end(): void;
};

/** Starts `answer-process.ts`, given as text, without permissions and with an empty environment. */
export function startJudgingProcess(
  program: string,
  stallSeconds: number,
  { megabytes = mostMegabytes, deadlineMs = Infinity }: ProcessLimits = {},
): JudgingProcess {
  const flags = [...barrier, `--max-old-space-size=${megabytes}`, ...speed];
  const child = spawn(process.execPath, [...flags, "--eval", program], {
    env: {},
    windowsHide: true,
  });
  if (process.platform === "linux") limitMemory(child, 1.5 * megabytes);
  let errors = "";
  child.on("error", ({ message }) => (errors += message));
  child.stderr.setEncoding("utf8").on("data", (text: string) => (errors += text));
  child.stdin.on("error", () => {}); // `run` notices the end of the output
  const closed = new Promise((resolve) => child.once("close", resolve));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const scripts: string[] = [];
  let hasBegun = false;

  async function result(patience: Patience<string>): Promise<string | null> {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      if (line.value.startsWith("#")) patience.suspect(line.value.slice(1));
      else if (line.value === "") patience.renew();
      else return line.value;
      hasBegun = true;
    }
    await closed;
    if (!hasBegun) throw new LibraryError(errors.trim());
    return null;
  }

  return {
    end: () => void child.kill("SIGKILL"),
    run(code, request, kind = "test") {
      const script = scripts.includes(code)
        ? { script: scripts.indexOf(code) }
        : { script: scripts.push(code) - 1, code };
      const mostMs = Math.min(mostStalls[kind] * stallSeconds * 1000, deadlineMs - performance.now());
      const task: Task = { ...script, request, mostMs: Math.max(1, Math.ceil(mostMs)) };
      child.stdin.write(`${JSON.stringify(task)}\n`);
      const patience = openPatience<string>(stallSeconds);
      return Promise.race([result(patience), patience.lost]).finally(patience.end);
    },
  };
}

/** V8's own limit does not count typed arrays. */
function limitMemory(child: ChildProcess, megabytes: number) {
  const timer = setInterval(() => {
    try {
      const [, kilobytes] = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "latin1")) ?? [];
      if (Number(kilobytes) > megabytes * 1024) child.kill("SIGKILL");
    } catch {
      clearInterval(timer); // the system does not tell
    }
  }, 20).unref();
  child.once("exit", () => clearInterval(timer));
}
