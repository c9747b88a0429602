/** One experiment on etcd: the workload and the fault. The real and the simulated cluster both follow this file. */
import type { Value } from "@lightcone/simulation";
import { dice } from "../dice.ts";

/** The members of the cluster. */
export const members = ["A", "B", "C"] as const;
/** The name of a member. */
export type Member = (typeof members)[number];

/** A member's role when the fault strikes. "follower 1" is the follower that comes first in the alphabet. */
export const roles = ["leader", "follower 1", "follower 2"] as const;
/** One of `roles`. */
export type Role = (typeof roles)[number];

/** The member in each role. */
export function castOf(leader: Member): Readonly<Record<Role, Member>> {
  const [first, second] = members.filter((member) => member !== leader);
  return { leader, "follower 1": first!, "follower 2": second! };
}

/** A fault pauses one member, or cuts the links from one member to some others. Clients always reach their member. */
export type Fault = { readonly pause: Role } | { readonly cut: Role; readonly from: readonly Role[] };

/** The faults by name. */
export const faults = {
  "isolate-leader": { cut: "leader", from: ["follower 1", "follower 2"] },
  "isolate-follower": { cut: "follower 1", from: ["leader", "follower 2"] },
  bridge: { cut: "follower 1", from: ["leader"] },
  "pause-leader": { pause: "leader" },
  "pause-follower": { pause: "follower 1" },
} as const satisfies Record<string, Fault>;

/** The two ways to read. */
export const readModes = ["linearizable", "serializable"] as const;

/** The choices that define an experiment. */
export type Experiment = {
  readonly fault: keyof typeof faults;
  readonly reads: (typeof readModes)[number];
  readonly preVote: boolean;
  readonly seed: number;
};

/** When the fault begins and ends, and when clients stop, in milliseconds after they start. */
export type Schedule = { readonly strikeMs: number; readonly healMs: number; readonly endMs: number };

/** The plan. The fault outlasts the longest election timeout three times. */
export const schedule: Schedule = { strikeMs: 3_000, healMs: 9_000, endMs: 14_000 };

/** etcd's defaults. */
export const timing = { heartbeatMs: 100, electionMs: 1_000 };

/** A client gives up after this time, and never repeats a request. */
export const timeoutMs = 1_000;

/** Two clients for each member. A client talks only to the member in its name. */
export const clients = members.flatMap((member) => [`${member}1`, `${member}2`]);

/** The member that a client talks to. */
export const memberOf = (client: string): Member => client[0] as Member;

/** An operation on a compare-and-set register. */
export type Call =
  | { readonly f: "read"; readonly key: string }
  | { readonly f: "write"; readonly key: string; readonly value: number }
  | { readonly f: "cas"; readonly key: string; readonly from: number; readonly to: number };

/** The value that a client last saw for each key. */
export type Seen = Readonly<Record<string, number>>;

/**
 * A client's nth operation and the wait before it. Half of the operations follow the previous one at once, so that
 * clients read what was just written. No value is written twice. A compare-and-set expects the value last seen.
 */
export function nextCall(seed: number, client: string, n: number, seen: Seen) {
  const roll = dice(seed, `${client} ${n}`);
  const waitMs = roll(2) === 0 ? 1 : 200 + roll(500);
  const key = roll(2) === 0 ? "x" : "y";
  const f = (["read", "read", "write", "cas"] as const)[roll(4)]!;
  const value = 10 * n + clients.indexOf(client);
  const from = seen[key];
  const change: Call =
    f === "cas" && from !== undefined ? { f, key, from, to: value } : { f: "write", key, value };
  return { waitMs, call: f === "read" ? ({ f, key } as Call) : change };
}

/** The value that a successful operation wrote, or null. */
export const writtenBy = (call: Call, result: Value): number | null =>
  call.f === "write" ? call.value : call.f === "cas" && result === true ? call.to : null;

/** The values that a client has seen after a successful operation. */
export function learn(seen: Seen, call: Call, result: Value): Seen {
  const value = call.f === "read" ? result : writtenBy(call, result);
  return typeof value === "number" ? { ...seen, [call.key]: value } : seen;
}

/** The leader of the highest term. */
export type Leadership = { readonly leader: Member; readonly term: number };

/** The actual times of a run, and its leader at the start, when the fault struck, when it ended, and at the end. */
export type Observed = Schedule & {
  readonly leaders: Readonly<Record<"start" | "strike" | "heal" | "end", Leadership | null>>;
};
