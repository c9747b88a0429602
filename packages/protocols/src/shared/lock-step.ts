/**
 * Lock-step rounds as a plain function (Lynch, "Distributed Algorithms", 1996, ch. 2): in each round all nodes send,
 * then all receive and compute. It gives the same results as `inRounds` in a synchronous system, but about a hundred
 * times as fast. An adversary decides which messages each faulty node sends in each round, so tests can try every
 * failure pattern.
 */
import type { Context, Inbox, NodeId, NodeView, RoundAlgorithm, RoundState } from "@lightcone/simulation";
import { algorithmParts, checkedOptions } from "@lightcone/simulation/parts";

export type Sends<Content> = readonly { readonly to: NodeId; readonly content: Content }[];

/**
 * The messages that a node really sends in a round, in place of those that it should send. With `halts` it crashes: it
 * receives nothing in that round, and stays down.
 */
export type Behavior<Content> = { readonly sends: Sends<Content>; readonly halts: boolean };
export type Adversary<Content> = (node: NodeId, round: number, sends: Sends<Content>) => Behavior<Content>;

export type RoundsPlayed<Inner, Content> = {
  /** All nodes, including the faulty ones. */
  readonly nodes: readonly NodeView<RoundState<Inner, Content>>[];
  /** The names of the `always` properties that were violated after some round. */
  readonly violated: readonly string[];
  /** The names of the `sometimes` properties that held after some round. */
  readonly reached: readonly string[];
  readonly sent: number;
};

/**
 * The adversary that does nothing: every node sends what it should.
 *
 * @example
 * playRounds(floodSetRounds({ inputs: [1, 1], f: 1 }), ["A", "B"], nobodyFails);
 */
export const nobodyFails = <Content>(
  _node: NodeId,
  _round: number,
  sends: Sends<Content>,
): Behavior<Content> => ({
  sends,
  halts: false,
});

/**
 * Runs all rounds. Properties see only the nodes that are not in `traitors`.
 *
 * @example
 * playRounds(floodSetRounds({ inputs: [0, 1, 1], f: 1 }), ["A", "B", "C"], nobodyFails).sent;
 */
export function playRounds<Inner, Content>(
  algorithm: RoundAlgorithm<Inner, Content>,
  cluster: readonly NodeId[],
  adversary: Adversary<Content> = nobodyFails,
  traitors: readonly NodeId[] = [],
): RoundsPlayed<Inner, Content> {
  checkedOptions("The algorithm of playRounds", algorithm, algorithmParts);
  const contexts = new Map(cluster.map((self) => [self, contextOf(self, cluster)]));
  let nodes = beginning(algorithm, cluster);
  const violated = new Set<string>();
  const reached = new Set<string>();
  let sent = 0;
  for (let round = 1; round <= algorithm.rounds; round++) {
    const inboxes = new Map<NodeId, { from: NodeId; content: Content }[]>(cluster.map((id) => [id, []]));
    const halted = new Set<NodeId>();
    for (const { id, up, state } of nodes) {
      if (!up) continue;
      const { sends, halts } = adversary(id, round, algorithm.send(state.inner, round, contexts.get(id)!));
      for (const { to, content } of sends) inboxes.get(to)!.push({ from: id, content });
      sent += sends.length;
      if (halts) halted.add(id);
    }
    nodes = nodes.map((node) => {
      if (!node.up || halted.has(node.id)) return { ...node, up: false };
      const inbox: Inbox<Content> = inboxes.get(node.id)!; // in the order of the cluster, as in the kernel's rounds
      const inner = algorithm.receive(node.state.inner, inbox, round, contexts.get(node.id)!);
      return { ...node, state: stateOf<Inner, Content>(inner, round + 1) };
    });
    const watched = nodes.filter(({ id }) => !traitors.includes(id));
    for (const [name, holds] of Object.entries(algorithm.always ?? {}))
      if (!holds(watched)) violated.add(name);
    for (const [name, holds] of Object.entries(algorithm.sometimes ?? {}))
      if (holds(watched)) reached.add(name);
  }
  return { nodes, violated: [...violated], reached: [...reached], sent };
}

/** All nodes before the first round. */
export const beginning = <Inner, Content>(
  algorithm: RoundAlgorithm<Inner, Content>,
  cluster: readonly NodeId[],
): RoundsPlayed<Inner, Content>["nodes"] =>
  cluster.map((id) => ({
    id,
    up: true,
    state: stateOf<Inner, Content>(algorithm.init(contextOf(id, cluster)), 1),
  }));

/** The state of a node in this round, as properties see it. */
export const stateOf = <Inner, Content>(inner: Inner, round: number): RoundState<Inner, Content> => ({
  inner,
  round,
  inboxes: {},
  slipped: 0,
});

/** In lock-step, a node's only notion of time is its round. */
export function contextOf(self: NodeId, cluster: readonly NodeId[]): Context {
  const peers = cluster.filter((node) => node !== self);
  return {
    self,
    peers,
    cluster,
    neighbors: peers,
    clock: 0,
    interval: { earliestMs: 0, latestMs: 0 },
    sign: (value) => ({ by: self, value }),
  };
}
