/** Random trials of DynamoDB: all options, all kinds of requests, and partitions that are split and moved. */
import { checkLinearizability } from "@lightcone/checkers";
import { closedLoop, type HistoryEvent, type NodeId } from "@lightcone/simulation";
import { dynamodb } from "../../src/dynamodb/dynamodb.ts";
import type { Message, Operation, Options, Server, Timer } from "../../src/dynamodb/state.ts";
import type { Declaration, Setting } from "../trials/declaration.ts";
import type { Draws } from "../trials/draws.ts";
import { atomic, linearizable } from "./properties.ts";
import { ofKey, specification } from "./specification.ts";

type Make = (value: string, n: number) => Operation;

const keys = ["x", "y"];
const transactions: readonly Make[] = [
  () => ({ f: "transact get", keys }),
  (value) => ({ f: "transact write", writes: keys.map((key) => ({ key, value })) }),
];
const requests: readonly Make[] = [
  () => ({ f: "get", key: "x", strong: true }),
  () => ({ f: "get", key: "y", strong: true }),
  () => ({ f: "get", key: "y" }),
  (value) => ({ f: "put", key: "x", value }),
  (value, n) => ({ f: "put", key: "y", value, if: n < 3 ? null : `c1 ${n - 1}` }),
];

/** A request of the service itself: to split a partition, or to move one of its replicas. */
function administration(draws: Draws, { nodes }: Setting): Operation {
  const key = draws.oneOf(keys);
  if (draws.chance(0.4)) return { f: "split", key };
  return { f: "move", key, from: draws.oneOf(nodes), to: draws.oneOf(nodes) };
}

export const trials: Declaration<Partial<Options>, Server, Message, Timer> = {
  name: "DynamoDB",
  sizes: [3, 4, 6],
  mayBeDown: () => 1, // a partition has three replicas, wherever they are
  excludes: {
    "clocks that jump":
      "A lease needs clocks that measure how much time passes (Ongaro's thesis, 2014, §6.4.1).",
  },
  options(draws, { roundTripMs }) {
    const shortestMs = Math.ceil(roundTripMs * draws.whole(6, 12));
    return {
      partitions: draws.oneOf([[""], ["", "y"]]),
      patienceMs: [shortestMs, 2 * shortestMs],
      heartbeatMs: Math.ceil(shortestMs / draws.whole(3, 4)),
      missedBeats: draws.whole(10, 20),
      copyMs: roundTripMs * draws.whole(1, 100),
      hasLogReplicas: draws.chance(0.7),
      capacity: draws.chance(0.8)
        ? null
        : { unitsPerSecond: draws.whole(1, 50), burstSeconds: draws.oneOf([0, 300]) },
    };
  },
  protocol: (options) => dynamodb(options),
  asks(draws, setting, { patienceMs: [shortestMs] = [0, 0] }) {
    const { roundTripMs } = setting;
    const wishes = Array.from({ length: 3 }, () => administration(draws, setting));
    const isAdministered = draws.chance(0.5);
    const mix = draws.chance(0.3) ? transactions : [...requests, ...transactions];
    return closedLoop({
      clients: ["c1", "c2", ...(isAdministered ? ["service"] : [])],
      operations: 3,
      think: { betweenMs: [0, roundTripMs * draws.oneOf([1, 2, 10])] },
      timeoutMs: shortestMs * draws.whole(1, 3), // a retry at another node repeats the transaction there, which costs more writes to disk
      retries: 100_000,
      mix: mix.map((make) => ({
        operation: (n: number, client: NodeId) =>
          client === "service" ? wishes[n - 1] : make(`${client} ${n}`, n),
      })),
    });
  },
  wrong: ({ history }) => {
    const isLegal = (seen: readonly HistoryEvent[]) =>
      checkLinearizability(specification, seen).kind === "ok";
    // A throttled request may have been performed at an earlier try.
    const known = history.map((event) =>
      event.kind === "fail" && event.result === "throttled" ? { ...event, kind: "info" as const } : event,
    );
    const asked = known.map((event) => [event, event.operation as unknown as Operation] as const);
    const exact = asked.flatMap(([event, { f, ...more }]) =>
      f === "split" || f === "move" || (f === "get" && !("strong" in more)) ? [] : [event],
    );
    if (!keys.every((key) => isLegal(ofKey(exact, key)))) return `violated: ${linearizable}`;
    const isMixed = exact.some(
      ({ operation }) => !(operation as unknown as Operation).f.startsWith("transact"),
    );
    return isMixed || isLegal(exact) ? null : `violated: ${atomic}`;
  },
  answersWithinMs: (_, { patienceMs: [, longestMs] = [0, 0] }) => 40 * longestMs,
};
