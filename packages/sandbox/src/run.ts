import type { Answer, Attempt, Part, RunRequest } from "@lightcone/cells/runtime";
import { executeDivided, type PoolWorker, type WorkProgress } from "@lightcone/cells/runtime/division";
import { afterMessages } from "./after-messages.ts";
import {
  type Activity,
  type FromFrame,
  type FromWorker,
  fromWorker,
  isForTeam,
  read,
  type ToHelper,
  type ToWorker,
} from "./messages.ts";

/** A running chain. */
export type Run = {
  /** Kills its workers. No message follows. */
  end(): void;
};

export type RunOptions = {
  readonly request: RunRequest;
  /** The largest number of workers that help with long work at the same time. */
  readonly helpers: number;
  /** Starts a new worker. Throws if that is impossible. */
  spawn(): Worker;
  send(message: FromFrame): void;
  /** The number of outputs that an earlier worker has already reported. */
  readonly sentOutputs?: number;
};

/** A worker with a task. */
type AssignedWorker = { post(message: ToHelper): void; leave(): void };

/**
 * Runs a chain of cells in one worker. If it reaches long work, helpers compute the parts of that, each in its own
 * worker, and the chain runs again in a new worker, which is given the result.
 */
export function startRun({ request, helpers, spawn, send, sentOutputs = 0 }: RunOptions): Run {
  const assignedWorkers = new Set<AssignedWorker>();
  let isOver = false;
  let outputs = sentOutputs; // reported so far
  let events = 0; // spent by the chain, as last reported
  let before = 0; // spent by the chain before the current work
  let effort = 0; // spent by all workers

  const end = () => {
    isOver = true;
    for (const assigned of assignedWorkers) assigned.leave();
  };
  const fail = (reason: string) => {
    if (isOver) return;
    end();
    send({ type: "crashed", reason: reason.slice(0, 1_000) });
  };
  const progress = (spent: number, { status, plays }: Activity = {}) => {
    events = Math.max(events, spent);
    send({
      type: "progress",
      events,
      effort,
      ...(status !== undefined && { status }),
      ...(plays !== undefined && { plays }),
    });
  };

  /** Gives a task to a new worker, and passes its messages to `hear`, or to `relay` if they are for its team. */
  const assign = (
    task: ToWorker,
    hear: (message: FromWorker) => void,
    relay?: (message: Int32Array) => void,
  ): AssignedWorker => {
    const worker = spawn();
    const { port1: port, port2: theirs } = new MessageChannel();
    let spent = 0;
    let isBroken = false;
    worker.onerror = (event) => {
      if (isBroken) return;
      isBroken = true;
      afterMessages(() => fail(event.message ?? ""));
    };
    port.onmessage = ({ data }) => {
      if (relay && isForTeam(data)) return relay(data);
      const message = read(fromWorker, data);
      if (message === null) return fail("it sent an invalid message");
      if (isBroken && message.type !== "output") return; // earlier outputs still count, but a result does not
      if (message.type === "loop" || message.type === "caught") return send(message);
      if (message.type === "progress") {
        effort += message.events < spent ? message.events : message.events - spent; // a helper starts again from 0
        spent = message.events;
      }
      hear(message);
    };
    worker.postMessage(task, [theirs]);
    const assigned: AssignedWorker = {
      post: (message) => port.postMessage(message),
      leave() {
        worker.terminate();
        port.onmessage = null; // queued messages must not be mistaken for those of the next run
        port.close();
        assignedWorkers.delete(assigned);
      },
    };
    assignedWorkers.add(assigned);
    return assigned;
  };

  const attempt = (answers: readonly Answer[]) =>
    new Promise<Attempt>((resolve) => {
      const cell = request.chain.at(-1)?.id ?? "";
      const worker = assign({ type: "attempt", request, answers, sentOutputs: outputs }, (message) => {
        if (message.type === "progress") progress(message.events, message);
        else if (message.type === "output") {
          outputs += 1;
          send(message);
        } else if (message.type === "done" || message.type === "pending") {
          worker.leave();
          if (message.type === "pending") before = message.events - message.pending.events;
          const { error, pending } = { error: null, pending: null, ...message };
          resolve({ result: { cell, outputs: [], error, events: message.events }, pending });
        }
      });
    });

  const acquire = (answers: readonly Answer[]): PoolWorker => {
    let answer = (_: Part) => {};
    let play: ((reply: Int32Array | Part) => void) | null = null;
    const hear = (message: FromWorker) => {
      if (message.type === "part") (play ?? answer)(message.part);
      else if (message.type !== "progress") return;
      else if (play === null) progress(0);
      else progress(before + message.events, message); // a member counts the events of its whole team
    };
    const relay = (message: Int32Array) => (play ? play(message) : fail("it sent an invalid message"));
    const worker = assign({ type: "help", request, answers }, hear, relay);
    return {
      compute: (from, count) =>
        new Promise((resolve) => {
          answer = resolve;
          worker.post({ from, count });
        }),
      play: (round) =>
        new Promise((resolve) => {
          play = resolve;
          worker.post(round);
        }),
      release: () => worker.leave(),
    };
  };

  const onWork = (work: WorkProgress) => {
    events = Math.max(events, before + work.events);
    send({ type: "work", progress: work });
  };

  executeDivided({ size: helpers, attempt, acquire }, { budget: request.budget, onWork }).then(
    ({ error, events }) => isOver || send({ type: "done", error, events }),
    (reason: unknown) => fail(String(reason)),
  );
  return { end };
}
