/** Trial runs, which look for a moment and are not judged. They keep no trace, and end as soon as they have found it. */
import { type Context, type NodeView, type SimulateOptions, simulate } from "lightcone/simulation";
import type { Answer } from "./cluster.ts";

/** The servers just after an event, and the number of requests that have been answered by then. */
export type Moment = {
  readonly atMs: number;
  readonly nodes: readonly NodeView<unknown>[];
  readonly results: number;
};

/** Ends a trial run. It is created once, because a stack trace takes as long as a dozen events. */
const enough = new Error("The trial run has seen enough.");

/** One trial run of an answer. */
export class Scout {
  /** The ids of the answered requests, in order. */
  readonly answered: string[] = [];
  private readonly raft: Answer["raft"];
  private readonly isEnough: (moment: Moment) => boolean;
  private nodes: Moment["nodes"] = [];
  private context!: Context;

  constructor({ raft }: Answer, isEnough: (moment: Moment) => boolean) {
    this.raft = raft;
    this.isEnough = isEnough;
  }

  /** Returns false if an exception or a flood of messages has ended the run. */
  run(options: SimulateOptions): boolean {
    const { raft } = this;
    const step = (_memory: unknown, _event: unknown, nodes: Moment["nodes"]) => {
      this.nodes = nodes;
      this.look();
      return null;
    };
    const watched = {
      ...raft,
      init: (context: Context) => raft.init((this.context = context)),
      monitors: { scout: { init: null, step, holds: () => true } },
    };
    const run = simulate(watched, { ...options, trace: false, onException: "stop" });
    return run.exception ? run.exception.error === enough : run.metrics.events < run.options.maxEvents;
  }

  readonly onResult = (id: string): void => {
    this.answered.push(id);
    this.look();
  };

  private look(): void {
    if (this.isEnough({ atMs: this.context.clock, nodes: this.nodes, results: this.answered.length }))
      throw enough;
  }
}
