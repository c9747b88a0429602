import { availableParallelism } from "node:os";
import type { Computed, Judgement } from "@lightcone/protocols/claim";
import Tinypool from "tinypool";
import { Mistake } from "@lightcone/simulation";
import { builtFile } from "../built/built.ts";
import type { Answer, FiguresTask, RowTask } from "./compute.ts";

/**
 * Threads that compute claims. The results do not depend on the number of threads. For wrong parameters, they throw a `Mistake`.
 */
export type Computers = {
  row(task: RowTask): Promise<readonly Judgement[]>;
  figures(task: FiguresTask): Promise<Computed>;
  end(): Promise<void>;
};

export function startComputers(size = availableParallelism()): Computers {
  const threads = new Tinypool({
    filename: builtFile("compute"),
    minThreads: 0,
    maxThreads: size,
    idleTimeout: 60_000,
  });
  return {
    row: async (task) => resultOf(await threads.run(task, { name: "row" })),
    figures: async (task) => resultOf(await threads.run(task, { name: "figures" })),
    end: () => threads.destroy(),
  };
}

export function resultOf<Result>(answer: Answer<Result>): Result {
  if ("mistake" in answer) throw new Mistake(answer.mistake);
  return answer.result;
}
