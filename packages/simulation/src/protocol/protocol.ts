import type { TimeInterval } from "../model/clocks.ts";
import type { PictureOptions } from "../views/picture-options.ts";
import type { Untyped } from "../values/untyped.ts";
import type { StateView, ViewContext } from "../views/state-view.ts";
import type { Effect } from "./effects.ts";
import type { Properties } from "./property-types.ts";
import type { Signature } from "./signature.ts";

/** The name of a node or of a client, such as "A". */
export type NodeId = string;

/** What a handler can learn about its node and the cluster. */
export type Context = {
  readonly self: NodeId;
  /** The other nodes, in the cluster's order. */
  readonly peers: readonly NodeId[];
  /** All nodes, `self` included. */
  readonly cluster: readonly NodeId[];
  /** The nodes that this one can send to: all peers, unless the model has a topology. */
  readonly neighbors: readonly NodeId[];
  /** The time on this node's clock, in milliseconds. */
  readonly clock: number;
  /** The same time as an interval that should contain true time, like TrueTime's `TT.now()`. */
  readonly interval: TimeInterval;
  /** Signs a value. In a model with signatures, no other node can make this one. */
  sign<Signed>(value: Signed): Signature<Signed>;
};

/** The context of a delivered message, with its sender. */
export type MessageContext = Context & { readonly from: NodeId };
/** The context of a timer, with the key it was set with. */
export type TimerContext = Context & { readonly key: string };
/** The context of a request, with the client that sent it. */
export type RequestContext = Context & { readonly client: NodeId };

/** A client's request. A retry has the same id. */
export type Request = { readonly id: string; readonly operation: Untyped };

/** The result of a handler: the next state and the effects. */
export type Step<State, Message, Timer extends string> = readonly [State, ...Effect<Message, Timer>[]];

export type Tagged = { readonly type: string };

/**
 * A protocol is a value: an object of pure handlers. A handler draws no random numbers, reads no clock except through
 * its context, and does not change its arguments. It returns the next state and effects. States and messages are plain
 * data: records, arrays, strings, finite numbers, booleans and null.
 */
export type Protocol<State, Message extends Tagged, Timer extends string> = Properties<State> & {
  /** The protocol's name in traces and diagrams. */
  readonly name: string;
  /** The first step of each node. A node that comes back from a crash with nothing on disk also begins here. */
  init(context: Context): Step<State, Message, Timer>;
  /** One handler for each type of message. */
  readonly onMessage: {
    readonly [Type in Message["type"]]: (
      state: State,
      message: Extract<Message, { type: Type }>,
      context: MessageContext,
    ) => Step<State, Message, Timer>;
  };
  /** One handler for each timer. */
  readonly onTimer: {
    readonly [Name in Timer]: (state: State, context: TimerContext) => Step<State, Message, Timer>;
  };
  /** One handler for each choice. It receives the picked value, within the step that asked for it. */
  readonly onChoice?: Readonly<
    Record<string, (state: State, value: Untyped, context: Context) => Step<State, Message, Timer>>
  >;
  /** Handles a client's request. */
  onRequest?(state: State, request: Request, context: RequestContext): Step<State, Message, Timer>;
  /** The part of the state that is written to disk. */
  durable?(state: State): unknown;
  /** The first step after a crash. It receives what the disk kept. */
  onRestart?(durable: Untyped, context: Context): Step<State, Message, Timer>;
  /** Describes how a node's state looks. Only pictures call it, so it changes no run and slows no sweep. */
  view?(state: State, context: ViewContext): StateView;
  /** Words the label of a message between two nodes in pictures. Undefined keeps the usual label. */
  label?(message: Message): string | undefined;
  /** What the pictures of its runs and counterexamples emphasize. */
  readonly picture?: PictureOptions;
};

type AnyStep = Step<unknown, unknown, string>;

/** A protocol of any type. Each handler accepts only its own protocol's types, so its parameters are `never` here. */
export type AnyProtocol = Properties<never> & {
  readonly name: string;
  init(context: Context): AnyStep;
  readonly onMessage: Readonly<
    Record<string, (state: never, message: never, context: MessageContext) => AnyStep>
  >;
  readonly onTimer: Readonly<Record<string, (state: never, context: TimerContext) => AnyStep>>;
  readonly onChoice?: Readonly<Record<string, (state: never, value: never, context: Context) => AnyStep>>;
  onRequest?(state: never, request: Request, context: RequestContext): AnyStep;
  durable?(state: never): unknown;
  onRestart?(durable: never, context: Context): AnyStep;
  view?(state: never, context: ViewContext): StateView;
  label?(message: never): string | undefined;
  readonly picture?: PictureOptions;
};
