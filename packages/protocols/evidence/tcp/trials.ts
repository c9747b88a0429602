/** Random trials of TCP, with any behavior of its users and any faults of segments and nodes. */
import { type Monitor, type NodeId, type NodeView, type Protocol, type Run } from "@lightcone/simulation";
import type { Declaration } from "../trials/declaration.ts";
import { traced } from "../trials/judge.ts";
import type { Draws } from "../trials/draws.ts";
import { deliveredBytes } from "../../src/tcp/receive.ts";
import type { Segment } from "../../src/tcp/segment.ts";
import { plus } from "../../src/tcp/sequence.ts";
import { type Options, type State, type Timer, type User, userOf } from "../../src/tcp/state.ts";
import { tcp } from "../../src/tcp/tcp.ts";

const restsWithinMs = 3_600_000;

function user(opens: User["opens"], draws: Draws, mss: number, roundTripMs: number): User {
  const reads = { bytes: draws.oneOf([1, 2, 5]) * mss, everyMs: roundTripMs * draws.oneOf([1, 10, 100]) };
  return {
    opens,
    connections: draws.whole(1, 3),
    bytes: draws.oneOf([0, 1, mss, 5 * mss, 30 * mss + 1]),
    closes: draws.oneOf(["first", "first", "last", "never"]),
    reads: draws.chance(0.5) ? null : reads,
  };
}

/** The bytes delivered on each connection. When a user sees "closed", its peer must have all bytes. */
type Delivered = { readonly bytes: Readonly<Record<string, number>>; readonly isKept: boolean };

const closedMeansDelivered = (options: Options): Monitor<State, Delivered> => ({
  init: { bytes: {}, isKept: true },
  step({ bytes, isKept }, { node }, nodes) {
    const { state } = nodes.find(({ id }) => id === node)!;
    const [of] = state.delivered[0] ?? [];
    const now = deliveredBytes(state);
    const known = of === undefined || bytes[of] === now ? bytes : { ...bytes, [of]: now };
    if (state.ended !== "closed") return { bytes: known, isKept };
    const cluster = nodes.map(({ id }) => id);
    const ended = state.phase === "CLOSED" ? state.connection : state.connection - 1;
    const hasArrived = (known[`${node}${ended}`] ?? 0) === userOf(options, node, cluster).bytes;
    return { bytes: known, isKept: isKept && hasArrived };
  },
  holds: ({ isKept }) => isKept,
});

/** Whether a user waits only for its peer. A node in its quiet time after a crash has not ended any connection. */
function isAtRest(options: Options, { id, up, state }: NodeView<State>, cluster: readonly string[]): boolean {
  const { phase, send, ended, read } = state;
  const { bytes, closes } = userOf(options, id, cluster);
  const hasSaidAll = send.una === plus(send.iss, 1 + bytes) && read === deliveredBytes(state);
  if (!up || phase === "LISTEN" || phase === "FIN-WAIT-2") return true;
  if (phase === "CLOSED") return ended !== null;
  if (phase === "ESTABLISHED") return hasSaidAll && closes !== "first";
  return phase === "CLOSE-WAIT" && hasSaidAll && closes === "never";
}

/** An error message if the run ended while a user was still waiting for TCP, and not only for its peer. */
function waitsInVain(run: Run<State>): string | null {
  const { metrics, options, protocol } = run;
  const isCut = metrics.events >= options.maxEvents;
  if (isCut || metrics.endedAt / 1_000 >= options.untilMs) {
    const isWhole = isCut ? metrics.events >= 10_000 : options.untilMs > restsWithinMs;
    return isWhole ? "the nodes never come to rest" : null;
  }
  const { nodes } = traced(run).worldAt(metrics.events - 1);
  return protocol.sometimes![rest]!(nodes as never) ? null : "a user waits in vain";
}

const rest = "both users wait for nothing but each other";
const delivered = "a user is told that its connection is closed only when all its bytes were delivered";

function observed(options: Options): Protocol<State, Segment, Timer> {
  const protocol = tcp(options);
  return {
    ...protocol,
    monitors: { [delivered]: closedMeansDelivered(options) },
    sometimes: {
      [rest](nodes) {
        const cluster = nodes.map(({ id }) => id);
        return nodes.every((node) => isAtRest(options, node, cluster));
      },
    },
  };
}

export const trials: Declaration<Options, State, Segment, Timer> = {
  name: "TCP",
  sizes: [2],
  mayBeDown: () => 1,
  excludes: {
    "no bound on time":
      "no segment is in the network for longer than the maximum segment lifetime (RFC 9293, §4)",
    "clocks that jump": "the clock of initial sequence numbers only goes forward (RFC 9293, §3.4.1)",
  },
  options(draws, { nodes, calmAtMs, roundTripMs }) {
    const mss = draws.oneOf([1, 100, 536, 1_000]);
    const askers = draws.someOf(nodes, 1); // two passive users never connect
    const opens = (node: NodeId) => (askers.includes(node) ? "actively" : "passively");
    return {
      users: Object.fromEntries(nodes.map((node) => [node, user(opens(node), draws, mss, roundTripMs)])),
      mss,
      bufferBytes: mss * draws.oneOf([1, 3, 10, 60]),
      // Segments sent before the network calms down may arrive that late, and clocks may be a tenth too fast.
      mslMs: 1.2 * (calmAtMs + roundTripMs) * draws.oneOf([1, 10]),
    };
  },
  protocol: observed,
  wrong: waitsInVain,
  readsTrace: true,
  // After the last fault, a trial lasts a tenth of this time.
  answersWithinMs: () => 10 * restsWithinMs,
};
