/** The invariants of the nodes. */
import type { Protocol } from "@lightcone/simulation";
import { cachedByFields, type NodesWith } from "../shared/cached.ts";
import { digestOf } from "../shared/digest.ts";
import { acknowledged } from "./acknowledged.ts";
import { reconcile } from "./cells.ts";
import type { Acceptor, Message, Pending, State, Timer } from "./state.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "onStep" | "monitors" | "sometimes">;

export const lastWriteStays = "a replica gives up a cell only for one that was written later";
export const promise = "an acceptor's promise never goes back, and it accepts nothing below it";
const oneUpdate = "in a ballot one update is proposed for a partition";
export const stillThere =
  "what was acknowledged is on as many replicas as were waited for, or something that was written later is";

const isDoing = (what: Pending["doing"]) => {
  const hasPending = (nodes: NodesWith<Pick<State, "pending">>) =>
    nodes.some(({ state: { pending } }) => Object.keys(pending).some((id) => pending[id]!.doing === what));
  return cachedByFields(["pending"], hasPending);
};

const keepsPromise = (before: Acceptor, after: Acceptor | undefined): boolean =>
  after !== undefined &&
  after.promised >= before.promised &&
  (after.accepted === null ||
    after.accepted.ballot === before.accepted?.ballot ||
    after.accepted.ballot >= before.promised);

const haveOneUpdatePerBallot = (nodes: NodesWith<Pick<State, "acceptors">>) =>
  nodes.every(({ state: { acceptors } }, i) =>
    Object.entries(acceptors).every(([key, { accepted }]) =>
      nodes.slice(i + 1).every(({ state }) => {
        const other = state.acceptors[key]?.accepted;
        if (!accepted || other?.ballot !== accepted.ballot) return true;
        return accepted.row === other.row || digestOf(accepted.row) === digestOf(other.row);
      }),
    ),
  );

export const properties: Properties = {
  always: {
    [oneUpdate]: cachedByFields(["acceptors"], haveOneUpdatePerBallot),
  },

  onStep: {
    // A crash may lose cells that are not on disk, and compaction removes old tombstones.
    [lastWriteStays]: (before, { kind, cause }, after) =>
      before.table === after.table ||
      kind === "restart" ||
      cause === "compaction" ||
      Object.entries(before.table).every(([key, row]) => {
        const now = after.table[key] ?? {};
        return reconcile(now, row) === now;
      }),
    [promise]: (before, { kind }, after) =>
      before.acceptors === after.acceptors ||
      kind === "restart" ||
      Object.entries(before.acceptors).every(([key, own]) => keepsPromise(own, after.acceptors[key])),
  },

  monitors: { [stillThere]: acknowledged },

  sometimes: {
    "a client waits until a replica that was behind is repaired": isDoing("read repair"),
    "a lightweight transaction is committed": isDoing("commit"),
    "a hint is kept": (nodes) => nodes.some(({ state }) => state.hints.length > 0),
  },
};
