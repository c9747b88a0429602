/** The temporary folder and the processes of one recording. Both are removed on success, errors and Ctrl-C. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { chownSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Problem } from "./problem.ts";
import { systemProgram } from "./programs.ts";

/** A user of the operating system. */
export type User = { readonly uid: number; readonly gid: number };

/** A process that the recorder started. */
export type Started = {
  readonly name: string;
  readonly child: ChildProcessWithoutNullStreams;
  /** The exit status; null after a signal. */
  readonly ended: Promise<number | null>;
  /** The end of what the process has printed. */
  output(): string;
};

/** The signal that ends a process at once, together with its children. */
type EndSignal = "SIGKILL" | "SIGQUIT";

/** A place to run servers. */
export type Sandbox = {
  readonly folder: string;
  start(name: string, command: readonly string[], endSignal?: EndSignal): Started;
  /** Runs a program to its end and returns its output. Throws if the program fails. */
  run(command: readonly string[], input?: string): Promise<string>;
};

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const startWithinMs = 60_000;

/** The user ended the recording with a signal. */
export class Interrupted extends Error {}

/** Gives `work` a sandbox whose processes run as `user`, and cleans up however `work` ends. */
export async function inSandbox<Result>(
  user: User | null,
  work: (sandbox: Sandbox) => Promise<Result>,
): Promise<Result> {
  const setpriv = systemProgram("setpriv");
  const folder = mkdtempSync(join(tmpdir(), "lightcone-recorder-"));
  const running = new Map<Started, EndSignal>();
  let isClosed = false;

  const start: Sandbox["start"] = (name, command, endSignal = "SIGKILL") => {
    if (isClosed) throw new Interrupted();
    // With --pdeathsig, the kernel ends the process even if the recorder is killed. The environment is empty
    // because variables such as ETCD_* or PG* would change settings or addresses.
    const child = spawn(setpriv, ["--pdeathsig", endSignal.slice(3), "--", ...command], {
      cwd: folder,
      env: { LC_ALL: "C" },
      detached: true,
      ...user,
    });
    let output = "";
    const keep = (text: unknown) => void (output = `${output}${String(text)}`.slice(-2_000));
    child.stdout.on("data", keep);
    child.stderr.on("data", keep);
    child.stdin.on("error", keep);
    child.on("error", keep);
    const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
    const started: Started = { name, child, ended, output: () => output.trim() };
    running.set(started, endSignal);
    void ended.then(() => running.delete(started));
    return started;
  };

  const run: Sandbox["run"] = async (command, input = "") => {
    const started = start(basename(command[0]!), command);
    started.child.stdin.end(input);
    if ((await started.ended) !== 0) throw failureOf(started, "failed");
    return started.output();
  };

  let interrupt = () => {};
  const interrupted = new Promise<never>((_, reject) => (interrupt = () => reject(new Interrupted())));
  for (const signal of signals) process.on(signal, interrupt);
  try {
    if (user) chownSync(folder, user.uid, user.gid);
    return await Promise.race([interrupted, work({ folder, start, run })]);
  } finally {
    isClosed = true;
    for (const [{ child }, endSignal] of running) child.kill(endSignal);
    await Promise.all([...running.keys()].map(({ ended }) => ended));
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    for (const signal of signals) process.off(signal, interrupt);
  }
}

const failureOf = ({ name, output }: Started, what: string) =>
  new Problem(`${name} ${what}. Its last output was:\n${output() || "(nothing)"}`);

/** Throws if one of the servers has ended. */
export function requireRunning(servers: readonly Started[]): void {
  const ended = servers.find(({ child }) => child.exitCode !== null || child.signalCode !== null);
  if (ended) throw failureOf(ended, "ended unexpectedly");
}

/** Asks until the answer is not null. Throws if a server ends, or after a minute. */
export async function whenReady<Answer>(
  servers: readonly Started[],
  ask: () => Promise<Answer | null>,
): Promise<Answer> {
  const deadline = performance.now() + startWithinMs;
  while (performance.now() < deadline) {
    requireRunning(servers);
    const answer = await ask();
    if (answer !== null) return answer;
    await sleep(100);
  }
  throw failureOf(servers[0]!, `was not ready after ${startWithinMs / 1_000} seconds`);
}
