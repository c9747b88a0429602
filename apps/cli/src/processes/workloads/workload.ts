import { z } from "zod";
import type { Body } from "../message.ts";

/** A request, and how it appears in the history. */
export type Operation<Result = unknown> = {
  /** The type of the request, which is also the name of the operation. */
  readonly f: string;
  readonly fields: Body;
  /** The value of the invocation in the history. */
  readonly value: unknown;
  /** Validates the body of a successful reply, and turns it into the value of the completion. */
  readonly reply: z.ZodType<Result>;
  /** Whether the operation changes nothing, so that it has simply failed if no reply comes. */
  readonly isRead?: boolean;
  /** Error codes that are results of the operation, such as a missing key. */
  readonly expectedErrors?: readonly number[];
};

/** Performs an operation. The result is undefined unless it succeeds. */
export type Call = <Result>(operation: Operation<Result>) => Promise<Result | undefined>;

export type Workload = {
  /** One turn of the client with this index. */
  readonly step: (call: Call, client: number) => Promise<unknown>;
  /** The last requests to each node, after all faults have healed. This `call` retries. */
  readonly finish: (call: Call) => Promise<unknown>;
  /** Whether `finish` has got different results from nodes that must agree. */
  readonly haveReadsDiffered?: () => boolean;
  /** One function for each kind of write that `finish` leaves out, which makes a new operation for each attempt. */
  readonly writes?: readonly (() => Operation)[];
  /** Whether the nodes get time to converge before `finish`. */
  readonly isEventual?: boolean;
  /** Whether a node may refuse all requests as temporarily unavailable, as long as another one serves them. */
  readonly allowsFollowers?: boolean;
};

/** An operation whose reply has no content. */
export const update = (f: string, fields: Body, value: unknown): Operation => ({
  f,
  fields,
  value,
  reply: z.unknown().transform(() => value),
});

export const anyValue = z.unknown().nonoptional();

/** Maelstrom accepts null for an empty list, which is how Go writes a nil slice. */
export const listOf = <Item>(item: z.ZodType<Item>) =>
  z
    .array(item)
    .nullable()
    .transform((list) => list ?? []);
