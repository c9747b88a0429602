import { keyValue } from "lightcone/checkers";
import { type Scenario, serviceChecks } from "lightcone/checkers/judge";
import { crash, delay, type Fault, partition, pause, type Run } from "lightcone/simulation";
import { type Operation, shardCount, shardOf } from "../supplied/cluster.ts";
import { applications, type Scripts } from "./applications.ts";
import { controller, type Plan } from "./controller.ts";
import { adviceOnFacts, invariants, runningAtEnd, unsettled } from "./invariants.ts";
import { type Replica, replicated, supplied } from "./replicas.ts";
import { type Answer, groupOf, replicasOf } from "./roles.ts";

const letters = [..."abcdefghijkl"];
const keyOf = (shard: number) => letters.find((key) => shardOf(key) === shard)!;
export const get = (shard: number): Operation => ({ f: "get", key: keyOf(shard) });
export const put = (shard: number, value: string): Operation => ({ f: "put", key: keyOf(shard), value });
export const append = (shard: number, value: string): Operation => ({
  f: "append",
  key: keyOf(shard),
  value,
});
export const script = (atMs: number, ...operations: Operation[]) =>
  operations.map((operation) => ({ atMs, operation }));

/** JavaScript counts "" as false. These writes empty a key of shard 1, leave one of shard 2 as it was, and set the key "". */
export const emptying: Operation[] = [
  put(1, "x1;"),
  put(1, ""),
  put(2, "x2;"),
  append(2, ""),
  { f: "put", key: "", value: "x3;" },
];
export const readingEmptied: Operation[] = [get(1), get(2), { f: "get", key: "" }];

export const switchOff = (group: string, atMs: number) =>
  replicasOf(group).map((node) => crash(node, { atMs }));

/** Whole numbers below a limit, from a linear congruential generator. */
export function dice(seed: number) {
  let state = Math.imul(seed, 0x9e3779b1);
  return (limit: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 0x100000000) * limit);
  };
}

/** Three clients work on three keys, two of which share a shard. Finally, each reads one of them. */
function busyClients(seed: number): Scripts {
  const below = dice(seed);
  const first = below(shardCount - 1);
  const keys = [first, first + 1, first + shardCount].map((place) => letters[place]!);
  const scriptOf = (letter: string, last: string) =>
    Array.from({ length: 18 }, (_, i) => {
      const [key, kind] = i === 17 ? [last, 0] : [keys[below(3)]!, below(10)];
      const operation: Operation =
        kind < 4 ? { f: "get", key } : { f: kind < 9 ? "append" : "put", key, value: `${letter}${i};` };
      return { atMs: 400 + 150 * i + below(150), operation };
    });
  return Object.fromEntries(keys.map((key, i) => [`c${i + 1}`, scriptOf("xyz"[i]!, key)]));
}

/** Five changes, some of them in quick succession. */
export const reshuffles =
  (groups: string) =>
  (seed: number): Plan => {
    const below = dice(-seed);
    const times = Array.from({ length: 5 }, () => 500 + below(2_000)).sort((a, b) => a - b);
    return [0, ...times].map((atMs) => [
      atMs,
      Array.from({ length: shardCount }, () => groups[below(groups.length)]).join(""),
    ]);
  };

/** Finds the replica that leads a group at a given time. */
type LeaderAt = (group: string, timeMs: number) => string;
/** The run up to a time, without the aimed faults. */
type RunUntil = (timeMs: number) => Run;

/** Cuts the group's leader off from its followers, between 1,180 and 1,480 ms. Everybody else still reaches it. */
export const deposeLeader = (group: string) => (leaderAt: LeaderAt, seed: number) => {
  const atMs = 1_180 + 75 * (Math.abs(seed) % 5);
  const leader = leaderAt(group, atMs);
  const followers = replicasOf(group).filter((node) => node !== leader);
  return [partition({ groups: [[leader], followers] }, { atMs, forMs: 900 })];
};

/**
 * Pauses the group's leader from 1,200 to 2,400 ms, and cuts it off from its followers. Their last messages to it arrive
 * around the end of the pause, and it is the only replica that c2 reaches.
 */
export const pauseLeader = (group: string) => (leaderAt: LeaderAt, seed: number, runUntil: RunUntil) => {
  const leader = leaderAt(group, 1_100);
  const followers = replicasOf(group).filter((node) => node !== leader);
  const { trace, names } = runUntil(1_200);
  const { message, from, to, index, sentAt } = trace.envelopes;
  const forMs = seed % 2 === 0 ? 1_000 : 1_300;
  const late = [...message.keys()]
    .filter((row) => sentAt.at(row) > 1_100_000 && names[to.at(row)] === leader)
    .filter((row) => followers.includes(names[from.at(row)]!))
    .map((row) => delay(names[from.at(row)]!, leader, { nth: index.at(row) + 1, forMs }));
  return [
    ...late,
    pause(leader, { atMs: 1_200, forMs: 1_200 }),
    partition({ groups: [[leader, "c2"], followers] }, { atMs: 1_200, forMs: 1_600 }),
  ];
};

function leaderAtEnd(run: Run, group: string) {
  const leads = ({ id, state }: { id: string; state: unknown }) =>
    groupOf(id) === group && (state as Replica | null)?.raft.leading;
  return runningAtEnd(run).find(leads)?.id ?? `${group}1`;
}

type Situation = Scenario<unknown> & {
  groups: string;
  plan: Plan | ((seed: number) => Plan);
  scripts?: Scripts;
  /** Faults that depend on which replicas lead. */
  aimed?: (leaderAt: LeaderAt, seed: number, runUntil: RunUntil) => Fault[];
};

export function checksOf(answer: Answer, situations: Record<string, Situation>) {
  const scenarios = Object.entries(situations).map(([id, { groups, plan, scripts, aimed, ...rest }]) => {
    const targets = [...groups].flatMap(replicasOf);
    const vary: Situation["vary"] = (seed, preview) => {
      const options = {
        versions: { controller: controller(typeof plan === "function" ? plan(seed) : plan) },
        workload: applications(answer.client, scripts ?? busyClients(seed)),
      };
      const runUntil: RunUntil = (timeMs) => preview({ ...options, until: { timeMs } });
      const leaderAt: LeaderAt = (group, timeMs) => leaderAtEnd(runUntil(timeMs), group);
      return { ...options, faults: aimed?.(leaderAt, seed, runUntil) ?? [] };
    };
    return [id, { nodes: [...targets, "controller"], targets, vary, ...rest }] as const;
  });
  return serviceChecks(replicated(answer), {
    specification: keyValue,
    seeds: 0,
    supplied,
    calmAtMs: 2_500,
    recoverMs: 4_000,
    untilMs: 7_200,
    invariants: invariants(answer),
    advice: adviceOnFacts,
    wrong: (run) => unsettled(answer, run),
    scenarios: Object.fromEntries(scenarios),
  });
}
