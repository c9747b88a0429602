/**
 * The careful file transfer — Saltzer, Reed & Clark, "End-to-end arguments in system design", ACM TOCS 2(4), 1984, §2. The first
 * node reads a file from its disk and sends it through all others to the last one, which writes it to its own disk. Disks, the
 * memory of both hosts, links and routers may each damage it. There are four checks, each on or off. Each covers a different part
 * of the path and repeats the transfer there if it finds damage. Only the check of the ends covers the whole path.
 * With `againMs` and the check of the ends, the transfer also survives lost and repeated messages, and crashes (`attempts.ts`).
 * Left out: damage that a checksum misses.
 */
import {
  type Context,
  defineProtocol,
  effects,
  executionOf,
  type NodeId,
  type NodeView,
  type OnStep,
  type Run,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { atomicWrites, durableDisks, noLiars } from "../shared/assumptions.ts";
import { inAttempts } from "./attempts.ts";
import { fileTransferOptions } from "./option-rules.ts";

export type Place = "disk" | "memory" | "link" | "router";

/** The places whose damage a check detects. */
const covers = {
  disk: ["disk"], //                                 the checksum of a sector
  link: ["link"], //                                 the checksum of a frame
  transport: ["link", "router"], //                  the checksum of a packet, from network card to network card
  ends: ["disk", "memory", "link", "router"], //     the checksum of the file, stored with it when it was made
} as const satisfies Record<string, readonly Place[]>;

export type Check = keyof typeof covers;

/** A copy of the file, with the places that damaged it, in order. */
export type Copy = { readonly damagedBy: readonly Place[] };

/** The number of an attempt, if the option `againMs` is given. */
type Attempt = { readonly attempt?: number };

export type Message = Attempt &
  (
    | { readonly type: "File"; readonly copy: Copy }
    | { readonly type: "Again" } //                          the copy was damaged and must be sent again
    | { readonly type: "Written"; readonly copy: Copy } //   the checksum of the file that the last node has written
  );

export type State = Attempt & {
  readonly copy: Copy | null; //      the node's copy
  readonly isDone: boolean; //        whether it considers the transfer finished
};

export type Timer = "again";

export type Options = {
  readonly checks: readonly Check[];
  /** The probability that each place damages a copy. */
  readonly faults: Readonly<Partial<Record<Place, number>>>;
  /**
   * How long the first node waits for a report before it starts again; longer than a transfer takes. It needs the
   * check of the ends. Default: forever. Then messages may not be lost or repeated, and nodes may not restart.
   */
  readonly againMs: number;
};

/** A possible fault in one step, and the copy with its sender. */
type Passage = { readonly fault: Place | null; readonly copy: Copy; readonly from: NodeId | null };

const conditionOf = ({ damagedBy }: Copy) =>
  damagedBy.length === 0 ? "intact" : `damaged by ${damagedBy.join(", ")}`;

const placeWords: Record<Place, string> = {
  disk: "on a disk",
  memory: "in a computer's memory",
  link: "on a link",
  router: "in a router",
};

const { send, choose } = effects<Message, Timer>();

const isFirst = ({ self, cluster }: Context) => self === cluster[0];
const isLast = ({ self, cluster }: Context) => self === cluster.at(-1);
const nextHop = ({ self, cluster }: Context): NodeId => cluster[cluster.indexOf(self) + 1]!;

/** The places that a copy passes in one step: the incoming link, and the node itself. */
const placesPassed = (context: Context): readonly Place[] =>
  isFirst(context) ? ["disk", "memory"] : isLast(context) ? ["link", "memory", "disk"] : ["link", "router"];

export const faithful = "what is taken for the file is the file";
export const arrives = "the file arrives";
/** The assumption of transfers that do not number their attempts. */
export const oneAtATime = "without `againMs`, no message is repeated and no node restarts";

/** False for a restart, and for a repeated message: nobody sends the file again once the last node has it intact. */
const isAssumed: OnStep<State> = ({ isDone, copy }, { kind, cause }) => {
  const isFile = kind === "message" && (cause as Message).type === "File";
  return kind !== "restart" && !(isFile && isDone && copy?.damagedBy.length === 0);
};

const everywhere = { disk: 0.05, memory: 0.05, link: 0.05, router: 0.05 };

/**
 * A file travels along a path of nodes and may be damaged on the way. `checks` says where it is checked.
 *
 * @example
 * simulate(fileTransfer({ checks: ["ends"] }), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 * });
 */
export const fileTransfer = (options: Partial<Options> = {}) => {
  const {
    checks = ["ends"],
    faults = everywhere,
    againMs = Infinity,
  } = checkedOptions("fileTransfer", options, fileTransferOptions);
  const notices = (check: Check, damaged: readonly Place[]) =>
    checks.includes(check) && damaged.some((place) => (covers[check] as readonly Place[]).includes(place));

  /** At most one of the places that a copy passes in a step damages it. */
  const pass = (state: State, copy: Copy, from: NodeId | null, context: Context) => {
    const risks = placesPassed(context).filter((place) => (faults[place] ?? 0) > 0);
    const risk = risks.map((place) => faults[place]!);
    const fates = [null, ...risks].map((fault): Passage => ({ fault, copy, from }));
    return [state, choose("passage", fates, [1 - risk.reduce((sum, p) => sum + p, 0), ...risk])] as const;
  };

  const read = (context: Context) =>
    pass({ copy: null, isDone: !checks.includes("ends") }, { damagedBy: [] }, null, context);

  const protocol = defineProtocol<State, Message, Timer>({
    name: "careful file transfer",
    view: ({ copy }) => ({ "copy of the file": copy && conditionOf(copy) }),
    label: (message) =>
      message.type === "Again" ? undefined : `${message.type}(${conditionOf(message.copy)})`,
    assumes: { ...noLiars, ...durableDisks, ...atomicWrites },

    init: (context) => (isFirst(context) ? read(context) : [{ copy: null, isDone: false }]),

    onTimer: { again: (state) => [state] },

    onMessage: {
      File: (state, { copy }, context) => pass(state, copy, context.from, context),
      Again: (state, _, context) =>
        isFirst(context)
          ? read(context)
          : state.copy === null // forgotten in a crash
            ? [state]
            : [state, send(nextHop(context), { type: "File", copy: state.copy })],
      Written: (state, { copy }, context) =>
        notices("ends", copy.damagedBy) ? read(context) : [{ ...state, isDone: true }],
    },

    onChoice: {
      passage(state, { fault, copy, from }: Passage, context) {
        if (fault === "link" && notices("link", [fault])) return [state, send(from!, { type: "Again" })];
        // A disk that detects its own error reads or writes again.
        const damage = fault === null || (fault === "disk" && notices("disk", [fault])) ? [] : [fault];
        const kept: Copy = { damagedBy: [...new Set([...copy.damagedBy, ...damage])] };
        if (!isLast(context))
          return [{ ...state, copy: kept }, send(nextHop(context), { type: "File", copy: kept })];

        const [first] = context.cluster;
        if (notices("transport", kept.damagedBy)) return [state, send(first!, { type: "Again" })];
        const report = checks.includes("ends") ? [send(first!, { type: "Written", copy: kept })] : [];
        return [{ copy: kept, isDone: true }, ...report];
      },
    },

    always: {
      [faithful]: (nodes) => !isOver(nodes) || nodes.at(-1)!.state.copy!.damagedBy.length === 0,
    },
    explain: {
      [faithful](nodes) {
        const { id, state } = nodes.at(-1)!;
        const places = state.copy!.damagedBy.map((place) => placeWords[place]);
        return `The file is damaged ${places.join(" and ")}, but no check notices, and ${id} accepts it.`;
      },
    },
    sometimes: { [arrives]: (nodes) => isOver(nodes) && nodes.at(-1)!.state.copy!.damagedBy.length === 0 },
    onStep: { [oneAtATime]: isAssumed },
  });
  return againMs === Infinity ? protocol : inAttempts(protocol, againMs);
};

/** Whether both ends consider the transfer finished. */
const isOver = (nodes: readonly NodeView<State>[]): boolean =>
  nodes[0]!.state.isDone && nodes.at(-1)!.state.isDone;

/**
 * How many times links carried the file in a run.
 *
 * @example
 * timesCarried(simulate(fileTransfer(), { nodes: 4, model: systemModel({ timing: asynchronous() }) }));
 */
export function timesCarried(run: Run<State>): number {
  const { envelopes, messages } = executionOf(run);
  return envelopes.filter(({ message }) => (messages[message] as Message).type === "File").length;
}
