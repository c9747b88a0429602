/**
 * A model of Spanner for exhaustive exploration, in which true time passes equally for all clocks. The protocol's own handlers
 * process the messages. Each group has one replica, its leader. True time advances in whole milliseconds, and each reading of
 * TT.now() is any interval of a given width that contains true time. Messages arrive at any time, or never, or several times.
 * Left out: crashes, elections, and reads without locks, which random runs cover.
 */
import type { MessageContext, NodeId, TimeInterval } from "@lightcone/simulation";
import { atomicity, externalConsistency, properties } from "../../src/spanner/properties.ts";
import { type Rules, standardRules } from "../../src/spanner/rules.ts";
import { spanner } from "../../src/spanner/spanner.ts";
import { type Key, standard, type State, type Step, type Values } from "../../src/spanner/state.ts";
import { type Logged, valuesAt } from "../../src/spanner/store.ts";
import { justBefore } from "../../src/spanner/true-time.ts";
import { exactReads } from "./client-history.ts";
import { Numbered, remembering } from "./known-values.ts";
import { type Asked, commitOf, type Envelope, heardBy, nodes, readsOf } from "./transaction-messages.ts";

const increasingTimestamps = "a leader assigns timestamps in increasing order";

export type Scene = {
  /** The keys that each transaction reads and then writes. The first transaction is the oldest. */
  readonly transactions: readonly { readonly reads?: readonly Key[]; readonly writes: readonly Key[] }[];
  /** The end of true time. */
  readonly untilMs: number;
  /** The width of TT.now(), which is twice the clock's uncertainty. */
  readonly widthMs?: number;
  /** How many times a message may arrive. */
  readonly arrivals?: number;
  /** Errors of wrong clocks, beyond their intervals. */
  readonly lateMs?: Readonly<Record<NodeId, number>>;
};

/** The numbers of the messages, sorted, each as often as the message may still arrive. Equal messages have the same number. */
type Network = readonly number[];

const distinct = (network: Network): readonly number[] =>
  network.filter((number, i) => i === 0 || number !== network[i - 1]);

/** Leaders, messages and commits are stored as numbers, because the same ones occur in thousands of worlds. */
export type World = {
  readonly trueMs: number;
  readonly leaders: Readonly<Record<NodeId, number>>;
  readonly network: Network;
  readonly read: Readonly<Record<string, Values>>; //        the values read by transactions that asked for their commit
  readonly commits: number; //                               the properties' memory of begun and committed transactions
};
type Transition = { readonly label: string; readonly state: World };

const { groups, groupOf } = standard;
const { [externalConsistency]: external, [atomicity]: atomic } = properties(groups).monitors!;

const contextOf = (self: NodeId, from: NodeId, interval: TimeInterval): MessageContext => {
  const peers = nodes.filter((node) => node !== self);
  const sign = <Signed>(value: Signed) => ({ by: self, value });
  return { self, from, interval, clock: interval.latestMs, cluster: nodes, peers, neighbors: peers, sign };
};

/**
 * The timestamps that a leader assigned, in log order. Only a transaction's first record counts: at a participant the outcome has
 * the coordinator's timestamp.
 */
const assignedBy = ({ paxos }: State): readonly number[] => {
  const logged = paxos.chosen.map((command) => (command as { readonly operation: Logged }).operation);
  const isFirst = ({ id }: Logged, i: number) => logged.findIndex((one) => one.id === id) === i;
  return logged.flatMap((one, i) => (one.f !== "abort" && isFirst(one, i) ? [one.atMs] : []));
};

/** The model for `explore`. */
export function trueTimePasses(
  { transactions, untilMs, widthMs = 1, arrivals = 1, lateMs = {} }: Scene,
  rules: Rules = standardRules,
) {
  const protocol = spanner({}, rules);
  const asked: readonly Asked[] = transactions.map(({ reads = [], writes }, i) => {
    const id = `T${i + 1}`;
    return { transaction: { id, client: id, age: i }, reads, writes };
  });

  const leaders = new Numbered<State>();
  const messages = new Numbered<Envelope>();
  const commits = new Numbered<unknown>();

  function sent(network: Network, envelopes: readonly number[]): Network {
    if (envelopes.length === 0) return network;
    const all = network.filter((number) => !envelopes.includes(number));
    for (const number of new Set(envelopes)) for (let i = 0; i < arrivals; i++) all.push(number);
    return all.sort((a, b) => a - b);
  }

  /** The ways in which a transaction can ask for its commit, if these answers are under way to its client. */
  const asksOf = remembering((index: number, ...answers: readonly number[]) => {
    const one = asked[index]!;
    return heardBy(
      one,
      answers.map((number) => messages.valueOf(number)),
    ).map((heard) => {
      const { values, commits } = commitOf(one, heard);
      return { values, said: commits.map((commit) => messages.numberOf(commit)) };
    });
  });

  /** Every world in which this transaction has just asked for its commit. */
  function askingToCommit(world: World, index: number): readonly World[] {
    const { id } = asked[index]!.transaction;
    const answers = distinct(world.network).filter((number) => messages.valueOf(number).to === id);
    return asksOf(index, ...answers).map(({ values, said }) => ({
      ...world,
      network: sent(world.network, said),
      read: { ...world.read, [id]: values },
    }));
  }

  const leaderOf = (node: NodeId): State => {
    const context = contextOf(node, node, { earliestMs: -widthMs, latestMs: -widthMs });
    const [state] = protocol.init(context);
    const [leader] = protocol.onTimer.patience(state, { ...context, key: "" });
    return { ...leader, saved: 1_000_000 }; // disk writes take no time
  };
  const reads = asked.flatMap(readsOf).map((read) => messages.numberOf(read));
  const quiet: World = {
    trueMs: 0,
    leaders: Object.fromEntries(nodes.map((node) => [node, leaders.numberOf(leaderOf(node))])),
    network: sent([], reads),
    read: {},
    commits: commits.numberOf(external!.init),
  };

  /** The possible beginnings of TT.now(). */
  const beginnings = remembering((trueMs: number, node: NodeId): readonly number[] =>
    Array.from({ length: widthMs + 1 }, (_, i) => trueMs - i - (lateMs[node] ?? 0)),
  );

  /** A leader's next state and messages after it receives a message or checks its commit wait. */
  const stepOf = remembering(
    (node: NodeId, leader: number, earliestMs: number, received: number | "wait") => {
      const before = leaders.valueOf(leader);
      const interval = { earliestMs, latestMs: earliestMs + widthMs };
      const [state, ...effects] = ((): Step => {
        if (received === "wait")
          return protocol.onTimer.wait(before, { ...contextOf(node, node, interval), key: "" });
        const { from, message } = messages.valueOf(received);
        const handle = protocol.onMessage[message.type] as (...given: unknown[]) => Step;
        return handle(before, message, contextOf(node, from, interval));
      })();
      const said = effects.flatMap((effect) => {
        const isHeard =
          effect.type === "send" && (nodes.includes(effect.to) || effect.message.type === "Values");
        return isHeard ? [messages.numberOf({ from: node, to: effect.to, message: effect.message })] : [];
      });
      const { now } = before; // the clock reading belongs only to this step
      return { leader: leaders.numberOf({ ...state, now }), said };
    },
  );

  const commitsAfter = remembering((before: number, node: NodeId, leader: number) => {
    const views = [{ id: node, up: true, state: leaders.valueOf(leader) }];
    return commits.numberOf(external!.step(commits.valueOf(before) as never, { node } as never, views));
  });

  const isIncreasing = remembering((leader: number) =>
    assignedBy(leaders.valueOf(leader)).every((atMs, i, all) => i === 0 || atMs > all[i - 1]!),
  );

  function after(world: World, node: NodeId, earliestMs: number, received: number | "wait"): World {
    const { trueMs, network, read } = world;
    const { leader, said } = stepOf(node, world.leaders[node]!, earliestMs, received);
    const left = received === "wait" ? network : network.toSpliced(network.indexOf(received), 1);
    return {
      trueMs,
      leaders: leader === world.leaders[node] ? world.leaders : { ...world.leaders, [node]: leader },
      network: sent(left, said),
      read,
      commits: commitsAfter(world.commits, node, leader),
    };
  }

  const labelOf = remembering((node: NodeId, earliestMs: number, received: number | "wait") => {
    const at = `${node}, at ${earliestMs} to ${earliestMs + widthMs} ms,`;
    if (received === "wait") return `${at} looks whether its commit wait is over`;
    const { from, message } = messages.valueOf(received);
    return `${at} receives ${message.type} from ${from}`;
  });

  function* stepsOf(world: World, node: NodeId): Iterable<Transition> {
    const { paxos, store } = leaders.valueOf(world.leaders[node]!);
    const arriving = distinct(world.network).filter((number) => messages.valueOf(number).to === node);
    const causes = paxos.chosen.length > store.applied ? (["wait", ...arriving] as const) : arriving;
    for (const earliestMs of beginnings(world.trueMs, node))
      for (const cause of causes)
        yield { label: labelOf(node, earliestMs, cause), state: after(world, node, earliestMs, cause) };
  }

  return {
    initial: [
      asked.reduce(
        (world, { reads }, i) => (reads.length === 0 ? askingToCommit(world, i)[0]! : world),
        quiet,
      ),
    ] as readonly World[],

    *next(world: World): Iterable<Transition> {
      const { trueMs, read } = world;
      if (trueMs < untilMs) yield { label: "1 ms passes", state: { ...world, trueMs: trueMs + 1 } };
      for (const [i, { transaction }] of asked.entries())
        if (!(transaction.id in read))
          for (const state of askingToCommit(world, i))
            yield { label: `${transaction.id} asks for its commit`, state };
      for (const node of nodes) yield* stepsOf(world, node);
    },

    always: {
      [externalConsistency]: (world: World) => external!.holds(commits.valueOf(world.commits) as never),
      [atomicity]: (world: World) => atomic!.holds(commits.valueOf(world.commits) as never),
      [increasingTimestamps]: (world: World) =>
        Object.values(world.leaders).every((leader) => isIncreasing(leader)),
      [exactReads]: (world: World) =>
        nodes.every((node) => {
          const { store } = leaders.valueOf(world.leaders[node]!);
          return Object.entries(store.outcomes).every(([id, atMs]) => {
            const values = world.read[id]!;
            const own = Object.keys(values).filter((key) => nodes[groupOf(key, groups)] === node);
            const there = valuesAt(store, own, justBefore(atMs ?? 0));
            return atMs === null || own.every((key) => values[key] === there[key]);
          });
        }),
    },

    sometimes: {
      "all transactions commit": (world: World) =>
        asked.every(({ transaction: { id } }) =>
          nodes.some((node) => leaders.valueOf(world.leaders[node]!).store.outcomes[id]),
        ),
    },
  };
}
