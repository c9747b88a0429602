/**
 * The replicated growable array (RGA), a CRDT for text: Roh, Jeon, Kim and Lee, JPDC 71(3), 2011.
 *
 * Departures: ids are Lamport timestamps, where the paper derives them from vector clocks, and an operation waits only
 * for the character that it refers to. Left out: updates in place, the hash index, the purging of tombstones, disks
 * and retransmission.
 */
import { defineProtocol, effects, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules, eachItem } from "@lightcone/simulation/parts";
import { noCrashes, noLiars, noLoss } from "../shared/assumptions.ts";
import { type Change, type Items, type Operation, operationsFor, standardRules } from "./sequence.ts";
import { label, view } from "./view.ts";

export type Message = { readonly type: "Edit"; readonly operations: readonly Operation[] };

/** `waiting` has the operations that arrived before the character that they refer to. */
export type State = { readonly items: Items; readonly waiting: readonly Operation[] };

/** A change that the user of the node `at` makes at a given time. */
export type Edit = Change & { readonly at: NodeId; readonly atMs: number };

export type Options = {
  /** The text that all replicas start with. */
  readonly text?: string;
  readonly script?: readonly Edit[];
};

const { broadcast, setTimer } = effects<Message, "edit">();

export const sameOrder = "replicas agree on the order of the characters that they share";
export const keepsIds = "a replica keeps every id that an edit may refer to";

/**
 * Replicas of a text that apply each edit at once and send it to the others.
 *
 * @example
 * const _script = [
 *   { at: "A", atMs: 10, position: 2, insert: " Mom" },
 *   { at: "B", atMs: 10, position: 2, insert: " Dad" },
 * ];
 * simulate(rga({ text: "Hi!", script: _script }), { nodes: 2, model: systemModel({ timing: asynchronous() }) });
 */
export function rga(options: Options = {}, rules = standardRules) {
  checkRules("rga", rules, standardRules);
  const { text = "", script = [] } = checkedOptions("rga", options, {
    text: "text",
    script: eachItem({ at: "text", atMs: "number", position: "number", remove: "number", insert: "text" }),
  });
  function apply(state: State, operations: readonly Operation[]): State {
    let { items } = state;
    const waiting: Operation[] = [];
    for (const operation of [...operations, ...state.waiting]) {
      if (!rules.isReady(items, operation)) waiting.push(operation);
      else if ("remove" in operation) items = rules.remove(items, operation.remove);
      else if (!items.some(({ id }) => id === operation.insert.id))
        items = rules.insert(items, operation.insert);
    }
    return items === state.items ? { items, waiting } : apply({ items, waiting }, []);
  }

  return defineProtocol<State, Message, "edit">({
    name: "RGA",
    init: ({ self }) => [
      apply({ items: [], waiting: [] }, operationsFor([], { position: 0, insert: text }, "")),
      ...script.flatMap(({ at, atMs }, line) =>
        at === self ? [setTimer("edit", { afterMs: atMs }, String(line))] : [],
      ),
    ],
    onTimer: {
      edit(state, { key, self, peers }) {
        const operations = operationsFor(state.items, script[Number(key)]!, self);
        return [apply(state, operations), ...broadcast(peers, { type: "Edit", operations })];
      },
    },
    onMessage: { Edit: (state, { operations }) => [apply(state, operations)] },
    view,
    label,
    assumes: { ...noLiars, ...noCrashes, ...noLoss },
    always: {
      [sameOrder]: (nodes) =>
        nodes.every(({ state: a }, index) =>
          nodes.slice(index + 1).every(({ state: b }) => shared(a, b) === shared(b, a)),
        ),
    },
    onStep: { [keepsIds]: (before, _, after) => after.items.length >= before.items.length },
    sometimes: {
      "an operation arrives too early": (nodes) => nodes.some(({ state }) => state.waiting.length > 0),
    },
  });
}

/** The ids that both replicas have, in the order of the first. */
function shared(first: State, second: State): string {
  const known = new Set(second.items.map(({ id }) => id));
  return first.items
    .map(({ id }) => id)
    .filter((id) => known.has(id))
    .join();
}
