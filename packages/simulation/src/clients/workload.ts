import { checkDelay, type Delay, delayRules, microseconds } from "../protocol/delay.ts";
import type { Outcome } from "../protocol/effects.ts";
import type { AnyProtocol, NodeId } from "../protocol/protocol.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions, eachItem } from "../values/options.ts";
import type { ScriptLine } from "./scripted.ts";

/**
 * An operation, or a function that makes the nth operation (from 1) of a client:
 * `(n, client) => ({ f: "write", value: n })`.
 */
export type OperationSource = ((n: number, client: NodeId) => unknown) | AnyValue;

/** The same values as `unknown`, which would absorb the function in a union, and so leave its parameters without types. */
type AnyValue = NonNullable<unknown> | null | undefined;

/** The clients of a run and their operations, as data. */
export type Workload = {
  /** The number of clients ("c1", "c2", ...), or their names. */
  readonly clients: number | readonly NodeId[];
  /** The number of operations that each client invokes. */
  readonly operations: number;
  /** The operations and their relative frequencies (weight 1 by default). */
  readonly mix: readonly { readonly operation: OperationSource; readonly weight?: number }[];
  /**
   * Closed loop: a client waits this long after an operation has ended before it invokes the next. Open loop:
   * operations begin at these intervals, whether or not earlier ones have ended.
   */
  readonly loop:
    | { readonly kind: "closed"; readonly think: Delay }
    | { readonly kind: "open"; readonly every: Delay };
  /** After this long without a reply, the client sends the request again, to the next node and with the same id. */
  readonly timeoutMs: number;
  /** The largest number of retries. After the last one, the operation ends as `info`. */
  readonly retries: number;
  /** Where clients send their first request: each to a different node, or all to the same one. */
  readonly at: "each" | NodeId;
  /**
   * A protocol of your own for the clients, with message handlers and the effects `invoke` and `complete`. Null: the
   * built-in client.
   */
  readonly client: AnyProtocol | null;
  /**
   * Makes the protocol of the clients that send a run's `requests`, if the nodes do not understand the built-in client.
   * The times of the lines count from the start of each client.
   */
  readonly guests?: (lines: readonly ScriptLine[]) => unknown;
  /** Periods in which the clients begin and repeat nothing, in order. Their timers fire at the end of such a period. @internal */
  readonly rests?: readonly Rest[];
  /** From this time on, the built-in clients only finish their operations. @internal */
  readonly stopMs?: number;
  /** The nodes among which the built-in clients choose. Default: all. @internal */
  readonly entries?: readonly NodeId[];
  /** Lets the built-in clients come back to some operations. @internal */
  readonly repeats?: Repeats;
};

/**
 * A client leaves an unfinished operation open, and begins its next one. From `fromMs` on, it sends the unfinished ones again,
 * one at a time and with their ids, until they are finished.
 */
export type Repeats = {
  readonly fromMs: number;
  readonly isUnfinished: (operation: unknown, ending: Ending, isRetry: boolean) => boolean;
};

/** How an operation would end. Only the refusal of an async service has a `status`. */
export type Ending = { readonly outcome: Outcome; readonly result: unknown; readonly status?: number };

export type Rest = { readonly fromMs: number; readonly toMs: number };

/** The time at which a client's timer fires, in microseconds. Repeats have growing pauses of their own, so they ignore the rests. */
export function deferClientTimer(timer: string, dueAt: number, workload: Workload | null): number {
  if (timer === "repeat" && workload?.repeats) return Math.max(dueAt, microseconds(workload.repeats.fromMs));
  const rest = workload?.rests?.find(({ toMs }) => dueAt < microseconds(toMs));
  return rest && dueAt >= microseconds(rest.fromMs) ? microseconds(rest.toMs) : dueAt;
}

/** Whether a client's timer would begin an operation after the clients have stopped. */
export const isPastStop = (timer: string, dueAt: number, workload: Workload | null): boolean =>
  workload?.stopMs !== undefined && timer === "next" && dueAt > microseconds(workload.stopMs);

type Needed = Pick<Workload, "clients" | "operations" | "mix">;

const required = ["clients", "operations", "mix"];
const rules = {
  clients: "any",
  operations: "number",
  mix: eachItem({ operation: "any", weight: "any" }),
  timeoutMs: "number",
  retries: "number",
  at: "text",
} as const;

/**
 * Clients that wait for one operation to end before they begin the next.
 *
 * @example
 * import { abd } from "lightcone/protocols/abd";
 *
 * simulate(abd(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   workload: closedLoop({
 *     clients: 2,
 *     operations: 3,
 *     mix: [{ operation: { f: "read" } }, { operation: (n: number) => ({ f: "write", value: n }) }],
 *   }),
 * }).history;
 */
export function closedLoop(
  options: Needed & { readonly think?: Delay } & Partial<Pick<Workload, "timeoutMs" | "retries" | "at">>,
): Workload {
  const { think = { afterMs: 10 }, ...rest } = checkedOptions(
    "closedLoop",
    options,
    { ...rules, think: delayRules },
    required,
  );
  return { ...standard, ...rest, loop: { kind: "closed", think } };
}

/** Clients that begin operations at a given rate, without waiting for earlier ones to end. */
export function openLoop(
  options: Needed & { readonly every: Delay } & Partial<Pick<Workload, "timeoutMs" | "retries" | "at">>,
): Workload {
  const { every, ...rest } = checkedOptions("openLoop", options, { ...rules, every: delayRules }, [
    ...required,
    "every",
  ]);
  return { ...standard, ...rest, loop: { kind: "open", every } };
}

/** Clients that run a protocol of their own, such as one that waits for f + 1 equal replies. */
export const cleverClients = (options: {
  readonly clients: number | readonly NodeId[];
  readonly protocol: unknown;
}): Workload => {
  const { clients, protocol } = checkedOptions(
    "cleverClients",
    options,
    { clients: "any", protocol: "object" },
    ["clients", "protocol"],
  );
  return {
    ...standard,
    clients,
    operations: 0,
    mix: [],
    loop: { kind: "closed", think: { afterMs: 0 } },
    client: protocol as AnyProtocol,
  };
};

const standard = { timeoutMs: 1_000, retries: 0, at: "each" as const, client: null };

export function clientNames({ clients }: Workload, nodes: readonly NodeId[]): readonly NodeId[] {
  const names =
    typeof clients === "number" ? Array.from({ length: clients }, (_, i) => `c${i + 1}`) : clients;
  const taken = names.find((name, i) => nodes.includes(name) || names.indexOf(name) !== i);
  if (taken !== undefined)
    throw new Mistake(
      `The workload names a client "${taken}", but another node or client already has that name: give each a different one.`,
    );
  return names;
}

export function checkWorkload(workload: Workload, nodes: readonly NodeId[]): void {
  checkedOptions("A workload", workload, [
    "clients",
    "operations",
    "mix",
    "loop",
    "timeoutMs",
    "retries",
    "at",
    "client",
    "guests",
    "rests",
    "stopMs",
    "entries",
    "repeats",
  ]);
  const { clients, operations, mix, loop, timeoutMs, retries, at, client } = workload;
  if (!Array.isArray(clients)) requireNumber(clients, "The workload's clients", 1);
  requireNumber(operations, "The workload's operations", 0);
  requireNumber(timeoutMs, "The workload's timeoutMs", 0.001);
  requireNumber(retries, "The workload's retries", 0);
  if (!client && mix.length === 0)
    throw new Mistake(
      'The workload\'s mix is empty: give at least one operation, mix: [{ operation: { f: "read" } }].',
    );
  for (const part of mix) {
    checkedOptions("A part of the workload's mix", part, { operation: "any", weight: "any" });
    if (!("operation" in part))
      throw new Mistake(
        'A part of the workload\'s mix has no operation: write { operation: { f: "read" } }.',
      );
    const { weight = 1 } = part;
    requireNumber(weight, "A weight of the workload's mix", 0);
  }
  checkDelay(
    loop.kind === "closed" ? loop.think : loop.every,
    loop.kind === "closed" ? "The workload's think" : "The workload's every",
  );
  if (at !== "each" && !nodes.includes(at))
    throw new Mistake(
      `The workload's clients begin at "${at}", which is not a node of this run: the nodes are ${nodes.join(", ")}.`,
    );
}
