/** The scenarios of this lab: a client broadcasts and reads at every node, and finally reads them all. */
import { type Failure, type Scenario, serviceChecks, serviceModel } from "lightcone/checkers/judge";
import {
  complete,
  type PictureOptions,
  type Run,
  type ScriptLine,
  scripted,
  type SystemModel,
  systemModel,
} from "lightcone/simulation";
import { type Operation, wrongHistory } from "./history.ts";
import { patienceMs, unanswered, undelivered } from "./progress.ts";

export type Answer = { broadcaster: Parameters<typeof serviceChecks>[0] };

const advice = {
  "no reply": "Answer both operations with reply, even if the node can reach no other node.",
  "not a list": "Reply to a read with an array, even if it is empty.",
  invented: "List only the numbers that came from a client or a neighbor.",
  duplicate: "A number can reach a node more than once. Does the node check whether it already has it?",
  forgotten:
    "A node must keep every number that it has confirmed or listed, in whatever order the numbers arrive.",
};

/** Leaves out the node that an operation names, because the picture shows it. */
const picture: PictureOptions<unknown> = {
  label({ type }, { operation }) {
    if (type !== "Request" || operation === null) return undefined;
    return operation.f === "read" ? "read" : `broadcast ${operation.value}`;
  },
};

export const checksOf = ({ broadcaster }: Answer, scenarios: Record<string, Scenario<unknown>>) =>
  serviceChecks(
    { picture, ...broadcaster },
    { specification: null, progress: false, seeds: 0, wrongHistory, advice, scenarios },
  );

/** `count` times, evenly spaced. */
export const times = (count: number, everyMs: number, fromMs = 10): number[] =>
  Array.from({ length: count }, (_, i) => fromMs + i * everyMs);

type Plan = Pick<
  Scenario<unknown>,
  "sentence" | "advice" | "seeds" | "harsh" | "faults" | "crashAfterMessages"
> & {
  size: number;
  model?: Partial<SystemModel>;
  broadcastsAt: readonly number[];
  readsAt?: readonly number[];
  /** The node of every broadcast. Default: a different one each time. */
  origin?: string;
  /** The default is large enough to distinguish the numbers from counters in a message. */
  firstValue?: number;
  /** One of the numbers is 0, which JavaScript counts as false. The seed chooses its place. */
  hasZero?: boolean;
  calmAtMs?: number;
  withinMs?: number;
  /** The faults can lose requests and replies. */
  losesRequests?: boolean;
  /** A node that crashes for good. */
  gone?: string;
  budget?: (run: Run) => Failure | null;
};

export function scenario(plan: Plan): Scenario<unknown> {
  const {
    size,
    model,
    broadcastsAt,
    readsAt = [],
    origin,
    firstValue = 70_001,
    hasZero,
    calmAtMs = 0,
    withinMs = 3_000,
    losesRequests,
    gone,
    budget,
    ...rest
  } = plan;
  const nodes = [..."ABCDEFGHIJKLMNOP"].slice(0, size);
  const survivors = nodes.filter((node) => node !== gone);
  const lastMs = Math.max(calmAtMs, ...broadcastsAt) + patienceMs + withinMs + 1;
  const line = (atMs: number, operation: Operation): ScriptLine => ({
    client: "Ann",
    atMs,
    at: operation.at,
    operation,
  });
  return {
    ...rest,
    nodes,
    calmAtMs,
    untilMs: lastMs + patienceMs + 1,
    model: systemModel({ ...serviceModel(size), topology: complete, ...model }),
    vary(seed) {
      const nodeFor = (i: number) => survivors[Math.abs(seed + 7 * i) % survivors.length]!;
      const zeroAt = hasZero ? Math.abs(seed) % broadcastsAt.length : null;
      // The values do not rise, so that the largest one says nothing about the others.
      const valueFor = (i: number) => (i === zeroAt ? 0 : firstValue + (i ^ 5));
      const lines = [
        ...broadcastsAt.map((atMs, i) =>
          line(atMs, { f: "broadcast", value: valueFor(i), at: origin ?? nodeFor(i) }),
        ),
        ...readsAt.map((atMs, i) => line(atMs, { f: "read", at: nodeFor(i) })),
        ...survivors.map((at) => line(lastMs, { f: "read", at })),
      ];
      return { workload: scripted(lines, { patienceMs }) };
    },
    wrong: (run) =>
      unanswered(run, losesRequests ? calmAtMs + 1 : 0) ??
      undelivered(run, { calmAtMs, withinMs, gone }) ??
      budget?.(run) ??
      null,
  };
}

/** The messages that nodes send to each other in a period, and the event that sends the last of them. */
export function traffic({ trace: { envelopes }, nodes }: Run, fromMs: number, toMs: number) {
  const { message, from, to, sentAt, sentBy } = envelopes;
  const rows = [...message.keys()].filter(
    (i) =>
      Math.max(from.at(i), to.at(i)) < nodes.length &&
      sentAt.at(i) >= 1000 * fromMs &&
      sentAt.at(i) < 1000 * toMs,
  );
  return { messages: rows.map((row) => message[row]), event: rows.map((row) => sentBy.at(row)).at(-1) };
}
