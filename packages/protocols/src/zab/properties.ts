/** The paper's properties. They cover all transactions that any server has ever broadcast or delivered. */
import type { EventView, Monitor, NodeId, NodeView, Protocol } from "@lightcone/simulation";
import { cached } from "../shared/cached.ts";
import { appended, sharedPrefix } from "../shared/changes.ts";
import { ofEachItem } from "../shared/each-item.ts";
import { between, type History, lastOf, type Transaction } from "./history.ts";
import type { Message, State, Timer } from "./state.ts";
import { first, isAfter, isSame, next, type Zxid } from "./zxid.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "onStep" | "monitors" | "sometimes">;

export const integrity = "integrity: only what a primary has broadcast is delivered";
export const totalOrder = "total order and agreement: all deliver the same transactions in the same order";
const primaryOrder =
  "local and global primary order: what a primary broadcasts comes in its order without a gap, and after what earlier ones did";
export const primaryIntegrity =
  "primary integrity: before a primary broadcasts, it has delivered all that is ever delivered of earlier ones";
export const onePrimary = "an epoch has one primary";
const epochs = "epochs never go back, and none is current that was not accepted";

const isPrimary = ({ role }: State): boolean => role.is === "leading" && role.phase === "broadcast";

/** A monitor that observes the server of each event. Its memory becomes null when the property is violated. */
function monitor<Memory>(
  init: Memory,
  observe: (memory: Memory, view: NodeView<State>) => Memory | null,
): Monitor<State> {
  const step = (memory: Memory | null, { node }: EventView, nodes: readonly NodeView<State>[]) => {
    const view = nodes.find(({ id }) => id === node)!;
    return memory === null || !view.up ? memory : observe(memory, view);
  };
  return { init, step, holds: (memory: Memory | null) => memory !== null };
}

const isEqual = (a: Transaction, b: Transaction): boolean =>
  a === b || (isSame(a.zxid, b.zxid) && a.id === b.id);

type Order = {
  readonly all: readonly Transaction[]; //                  all transactions that any server has delivered
  readonly upTo: Readonly<Record<NodeId, Zxid>>; //         the last one delivered by each server, when last observed
};

/** Finds a zxid in the common order. It searches again only if the order has changed up to that place. */
const finderOf = cached((wanted: Zxid) => {
  let previous: Order["all"] = [];
  let place = -1;
  return (all: Order["all"]): number => {
    if (place < 0 || sharedPrefix(previous, all) <= place)
      place = all.findIndex(({ zxid }) => isSame(zxid, wanted));
    previous = all;
    return place;
  };
});

/** The transactions that a server has delivered after its snapshot must be part of the common order, or continue it. */
const totalOrderMonitor = monitor<Order>({ all: [], upTo: {} }, (memory, { id, state }) => {
  const { all, upTo } = memory;
  const { history, delivered } = state;
  if (isSame(upTo[id] ?? first, delivered)) return memory;
  const own = between(history, history.snapshot.zxid, delivered);
  const { zxid: before } = history.snapshot;
  const start = isSame(before, first) ? 0 : 1 + finderOf(before)(all);
  if (!own.every((one, i) => start + i >= all.length || isEqual(one, all[start + i]!))) return null;
  const fresh = own.slice(Math.max(0, all.length - start));
  return {
    all: fresh.length === 0 ? all : appended(all, fresh),
    upTo: { ...upTo, [id]: delivered },
  };
});

const isAscending = ofEachItem<Transaction>(
  ({ zxid }, previous) => !previous || isAfter(zxid, previous.zxid),
);

/** A new transaction usually comes after all others, so no search is needed to miss it. */
function isAmong(all: readonly Transaction[], one: Transaction): boolean {
  if (isAfter(one.zxid, all.at(-1)?.zxid ?? first) && isAscending(all)) return false;
  return all.findLastIndex((other) => isEqual(one, other)) >= 0;
}

/** Remembers all broadcast transactions. Each delivered one must be among them. */
const integrityMonitor = monitor<readonly Transaction[]>([], (all, { state }) => {
  const { history, delivered, currentEpoch } = state;
  const last = history.log.at(-1);
  if (isPrimary(state) && last?.zxid[0] === currentEpoch && !isAmong(all, last)) return appended(all, [last]);
  const newest = history.log.findLast(({ zxid }) => isSame(zxid, delivered));
  return !newest || isAmong(all, newest) ? all : null;
});

/** Remembers the last delivered transaction and the latest primary's epoch. */
const primaryIntegrityMonitor = monitor<{ readonly last: Zxid; readonly epoch: number }>(
  { last: first, epoch: 0 },
  (memory, { state }) => {
    const { delivered, currentEpoch } = state;
    const isNew = isAfter(delivered, memory.last);
    if (isNew && delivered[0] < memory.epoch) return null;
    const last = isNew ? delivered : memory.last;
    const isNewPrimary = isPrimary(state) && currentEpoch > memory.epoch;
    if (isNewPrimary && isAfter(last, delivered)) return null;
    return isNew || isNewPrimary ? { last, epoch: isNewPrimary ? currentEpoch : memory.epoch } : memory;
  },
);

const onePrimaryMonitor = monitor<Readonly<Record<number, string>>>({}, (primaries, { id, state }) => {
  if (!isPrimary(state) || primaries[state.currentEpoch] === id) return primaries;
  return state.currentEpoch in primaries ? null : { ...primaries, [state.currentEpoch]: id };
});

function hasNoGap({ snapshot, log }: History): boolean {
  let last = snapshot.zxid;
  for (let i = 0; i < log.length; i++) {
    const { zxid } = log[i]!;
    if (zxid[0] < last[0] || !isSame(zxid, next(last, zxid[0]))) return false;
    last = zxid;
  }
  return true;
}

export const properties: Properties = {
  onStep: {
    [primaryOrder]: (before, _, after) => after.history === before.history || hasNoGap(after.history),
    [epochs]: (before, { kind }, after) =>
      after.currentEpoch <= after.acceptedEpoch &&
      (kind === "restart" ||
        (after.acceptedEpoch >= before.acceptedEpoch && after.currentEpoch >= before.currentEpoch)),
  },
  monitors: {
    [totalOrder]: totalOrderMonitor,
    [integrity]: integrityMonitor,
    [primaryIntegrity]: primaryIntegrityMonitor,
    [onePrimary]: onePrimaryMonitor,
  },
  sometimes: {
    "something is delivered": (nodes) => nodes.some(({ state }) => isAfter(state.delivered, first)),
    "a second primary broadcasts": (nodes) => nodes.some(({ state }) => lastOf(state.history)[0] > 1),
  },
};
