/**
 * A queue with at-least-once delivery, and a worker that counts jobs. The first node sends the jobs 1, 2, 3, ..., and repeats
 * each until the second node says that it is done. The second node counts them and may crash at any moment. Exactly-once delivery
 * is impossible, but an exactly-once effect is possible: the worker stores the ids of finished jobs on its disk together with the
 * effect (Saltzer, Reed & Clark 1984, §3.3; Lee et al., "Implementing linearizability at large scale and low latency", SOSP
 * 2015). The caller writes the worker's function. The queue survives crashes only if it keeps its place on disk (`durable`).
 * Left out: several workers, and ids that expire.
 */
import { defineProtocol, effects, type NodeId, type NodeView, type Step } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { rememberingEnds } from "./on-disk.ts";

export type Message =
  | { readonly type: "Job"; readonly id: number }
  | { readonly type: "Done"; readonly id: number };

export type Worker = {
  readonly count: number; //              how many jobs it has counted
  readonly done: readonly number[]; //    the jobs that it remembers
};

export type State = Worker & {
  readonly next: number; //               the job that the queue is sending
};

export type Timer = "again";

/** How the worker handles a job: its next state, then the effects in order. */
export type Work = (
  worker: Worker,
  job: { readonly id: number },
  queue: NodeId,
) => Step<Worker, Message, Timer>;

export type Options = {
  readonly jobs: number;
  /** How long the queue waits for an answer before it repeats a job. */
  readonly againMs: number;
  /** Whether the queue writes its place to disk before it sends a job. Otherwise a crash makes it forget it. */
  readonly durable: boolean;
};

const { send, setTimer, cancelTimer, sync } = effects<Message, Timer>();

export const once = "nothing is counted twice";
export const kept = "what is done has been counted";
export const allDone = "all jobs are done";

/** Counts a new job, saves the count and the job's id together, and answers once both are on disk. */
export const remember: Work = (worker, { id }, queue) => {
  const done = send(queue, { type: "Done", id });
  if (worker.done.includes(id)) return [worker, sync(), done];
  return [{ count: worker.count + 1, done: [...worker.done, id] }, sync(), done];
};

type Nodes = readonly NodeView<State>[];
const pair = (nodes: Nodes) => ({ queue: nodes[0]!.state, worker: nodes[1]! });

/**
 * One node hands out jobs, and repeats each until a worker acknowledges it.
 *
 * @example
 * simulate(workQueue(remember, { jobs: 2 }), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) }),
 *   faults: [drop("B", "A", { nth: 1 })],
 * });
 */
export const workQueue = (work: Work = remember, options: Partial<Options> = {}) => {
  const {
    jobs = 2,
    againMs = 100,
    durable = false,
  } = checkedOptions("workQueue", options, { jobs: "number", againMs: "number", durable: "flag" });
  const sendJob = (state: State, worker: NodeId) =>
    state.next > jobs
      ? ([state, cancelTimer("again")] as const)
      : ([
          state,
          ...(durable ? [sync()] : []),
          send(worker, { type: "Job", id: state.next }),
          setTimer("again", { afterMs: againMs }),
        ] as const);

  return defineProtocol<State, Message, Timer>({
    name: "work queue",
    view: ({ next, count, done }, { self, cluster }) =>
      self === cluster[0]
        ? { "current job": next > jobs ? null : next }
        : { role: `count ${count}`, "remembered jobs": done },
    assumes: benignFaults,

    init({ self, cluster }) {
      const state: State = { next: 1, count: 0, done: [] };
      return self === cluster[0] ? sendJob(state, cluster[1]!) : [state];
    },

    onTimer: { again: (state, { peers }) => sendJob(state, peers[0]!) },

    onMessage: {
      Job(state, { id }, { from }) {
        const [worker, ...effects] = work({ count: state.count, done: state.done }, { id }, from);
        return [{ ...state, ...worker }, ...effects];
      },
      Done: (state, { id }, { from }) =>
        id === state.next ? sendJob({ ...state, next: id + 1 }, from) : [state],
    },

    durable: ({ next, count, done }) => (durable ? { next, count, done } : { count, done }),
    onRestart(disk: Worker & Partial<State>, { self, cluster }) {
      const state = { next: 1, ...disk };
      return durable && self === cluster[0] ? sendJob(state, cluster[1]!) : [state];
    },

    onStep: durable ? {} : rememberingEnds,

    always: {
      [once](nodes) {
        const { queue, worker } = pair(nodes);
        return !worker.up || worker.state.count <= Math.min(queue.next, jobs);
      },
      [kept](nodes) {
        const { queue, worker } = pair(nodes);
        return !worker.up || worker.state.count >= queue.next - 1;
      },
    },

    explain: {
      [once](nodes) {
        const { queue, worker } = pair(nodes);
        return `The worker's count is ${worker.state.count}, although the queue has only got as far as job ${Math.min(queue.next, jobs)}.`;
      },
      [kept](nodes, { past }) {
        const { queue, worker } = pair(nodes);
        const hasCrashed = past.some(({ kind, node }) => kind === "crash" && node === worker.id);
        return `The worker has told the queue that job ${queue.next - 1} is done, but ${hasCrashed ? "after a crash, " : ""}its count is only ${worker.state.count}.`;
      },
      [allDone]: (nodes) =>
        `The queue is stuck at job ${pair(nodes).queue.next}, because it never hears that this job is done.`,
    },

    sometimes: { [allDone]: (nodes) => pair(nodes).queue.next > jobs },

    eventually: { [allDone]: { withinMs: 100 * againMs, holds: (nodes) => pair(nodes).queue.next > jobs } },
  });
};
