import type { Untyped } from "../values/untyped.ts";
import type { SceneEvent } from "../views/scene-event.ts";
import type { Assumptions } from "./assumptions.ts";
import type { NodeId } from "./protocol.ts";

/** A node as properties see it. */
export type NodeView<State> = { readonly id: NodeId; readonly up: boolean; readonly state: State };

/** An event as properties see it. */
export type EventView = {
  readonly kind: "start" | "message" | "request" | "timer" | "sync" | "pause" | "crash" | "restart";
  readonly node: NodeId;
  /** The message, the timer's name or the request; null for the other kinds. */
  readonly cause: Untyped;
};

/** A condition on the states of all nodes at one moment. */
export type Always<State> = (nodes: readonly NodeView<State>[]) => boolean;

/** A condition that must become true within this time, counted from the start or from `afterMs`. */
export type Eventually<State> = {
  readonly withinMs: number;
  readonly afterMs?: number;
  readonly holds: Always<State>;
};

/** A condition on a node's states before and after one event, such as "a leader only appends to its log". */
export type OnStep<State> = (before: State, event: EventView, after: State) => boolean;

/** A property with a memory: each event may update the plain data, which must always satisfy `holds`. */
export type Monitor<State, Memory = unknown> = {
  readonly init: Memory;
  step(memory: Memory, event: EventView, nodes: readonly NodeView<State>[]): Memory;
  holds(memory: Memory): boolean;
};

/** The properties of a protocol, by name. Each name is a sentence. Byzantine nodes and clients are not checked. */
export type Properties<State> = {
  /** The conditions under which the other properties are promised. A run names those that it does not guarantee. */
  readonly assumes?: Assumptions;
  /** Must hold after every event. */
  readonly always?: Readonly<Record<string, Always<State>>>;
  /** Should hold after some event. A run reports those that never did, because it has not tested them. */
  readonly sometimes?: Readonly<Record<string, Always<State>>>;
  readonly eventually?: Readonly<Record<string, Eventually<State>>>;
  readonly onStep?: Readonly<Record<string, OnStep<State>>>;
  readonly monitors?: Readonly<Record<string, Monitor<State, Untyped>>>;
  /**
   * For a property's name, the sentence that a failed check shows about its violation. The function gets the nodes and the
   * event of that moment. If it returns undefined or throws, the check quotes the name. It changes no run and no verdict.
   * With `{ says, node }`, the picture also marks the node that did wrong.
   */
  readonly explain?: Readonly<
    Record<
      string,
      (
        nodes: readonly NodeView<State>[],
        event: SceneEvent<State>,
      ) => string | { readonly says: string; readonly node?: string | undefined } | undefined
    >
  >;
};
