import type { CellSource } from "@lightcone/cells/runtime";
import type { ToWorker } from "./messages.ts";
import { type Run, type RunOptions, startRun } from "./run.ts";

/**
 * A worker that compiles cells for other workers, and remembers their code. It never runs a cell, so it can serve many runs
 * without carrying anything from one to the next. Its first chain starts it.
 */
export type Compiler = {
  /** Compiles cells in advance. */
  expect(cells: readonly CellSource[]): void;
  /** Compiles a chain, and runs it in new workers. If the compiler fails, they compile it themselves. */
  run(options: RunOptions): Run;
};

type Receive = (compiled?: string) => void;

export function openCompiler(spawn: () => Worker): Compiler {
  let current: { readonly worker: Worker; readonly port: MessagePort } | null = null;
  const waiting: Receive[] = []; // the worker answers in this order

  function start() {
    const worker = spawn();
    const { port1: port, port2: theirs } = new MessageChannel();
    worker.onerror = leave;
    port.onmessage = ({ data }) => waiting.shift()?.(typeof data === "string" ? data : undefined);
    worker.postMessage({ type: "compile" } satisfies ToWorker, [theirs]);
    return { worker, port };
  }

  function leave() {
    if (current !== null) {
      current.worker.terminate();
      current.port.onmessage = null; // a queued answer must not be mistaken for that of another chain
      current.port.close();
    }
    current = null;
    for (const receive of waiting.splice(0)) receive();
  }

  function compile(chain: readonly CellSource[], receive: Receive) {
    waiting.push(receive);
    try {
      (current ??= start()).port.postMessage(chain);
    } catch {
      leave();
    }
  }

  return {
    expect: (cells) => compile(cells, () => {}),
    run(options) {
      let run: Run | null = null;
      let isOver = false;
      compile(options.request.chain, (compiled) => {
        if (!isOver) run = startRun({ ...options, request: { ...options.request, compiled } });
      });
      return {
        end() {
          isOver = true;
          if (run === null) leave(); // these cells may keep it busy forever
          else run.end();
        },
      };
    },
  };
}
