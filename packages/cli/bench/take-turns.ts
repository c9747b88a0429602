/**
 * Times long programs on a machine whose speed changes every few seconds. The programs take short turns, and signals stop
 * the others meanwhile, so that all of them meet the same speeds. Windows does not have these signals.
 */
import { type ChildProcess, fork } from "node:child_process";
import { setTimeout } from "node:timers/promises";

/** Processes that run at the same time. Each sends a message when it is ready, waits for one, and sends its result. */
export type Group = { readonly commands: readonly (readonly string[])[]; readonly turnMs: number };

/** The result of a process, and the sum of its turns. */
export type Timed = { seconds: number; result: string | null };

export async function takeTurns(groups: readonly Group[]): Promise<Timed[][]> {
  const children: ChildProcess[] = [];
  const start = async ([file, ...args]: readonly string[]): Promise<Runner> => {
    const child = fork(file!, args, { execArgv: [] });
    children.push(child);
    await nextMessage(child);
    child.kill("SIGSTOP");
    child.send("start");
    return { child, finished: nextMessage(child), seconds: 0, result: null };
  };
  const end = () => children.forEach((child) => child.kill("SIGKILL")); // a stopped process ignores other signals
  const interrupt = () => {
    end();
    process.exit(130);
  };
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  try {
    const runners = await Promise.all(groups.map(({ commands }) => Promise.all(commands.map(start))));
    while (runners.flat().some(({ result }) => result === null))
      for (const [i, { turnMs }] of groups.entries())
        await Promise.all(runners[i]!.map((runner) => play(runner, turnMs)));
    return runners;
  } finally {
    end();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}

type Runner = Timed & { readonly child: ChildProcess; readonly finished: Promise<string> };

async function play(runner: Runner, turnMs: number): Promise<void> {
  if (runner.result !== null) return;
  const startMs = performance.now();
  runner.child.kill("SIGCONT");
  runner.result = await Promise.race([runner.finished, setTimeout(turnMs, null)]);
  runner.child.kill("SIGSTOP");
  runner.seconds += (performance.now() - startMs) / 1_000;
}

const nextMessage = (child: ChildProcess): Promise<string> =>
  new Promise((resolve, reject) => {
    child.once("message", (text: string) => resolve(text));
    child.once("exit", (code) => reject(new Error(`A timed process ended with the status ${code}.`)));
  });
