/** The student's roles know only groups. This file translates between groups and their replicas. */
import { type Context, type Effect, Mistake, type Protocol } from "lightcone/simulation";
import type { Facts } from "../supplied/cluster.ts";

export type Role = Protocol<unknown, { type: string }, string>;
export type Answer = {
  rebalance(owners: string[], groups: string[]): string[];
  group: Role;
  facts(state: unknown): Facts;
  client: Role;
};
export type Step<State> = [State, ...Effect[]];
export type Handler = (state: unknown, ...others: unknown[]) => unknown;

export const replicasOf = (group: string): string[] => [`${group}1`, `${group}2`, `${group}3`];

/** The group of a replica. Clients and the controller keep their names. */
export const groupOf = (node: string): string => (/^[A-Z]\d$/.test(node) ? node[0]! : node);

export const contextWith = (context: Context, changes: object): Context => ({
  ...context,
  clock: context.clock,
  interval: context.interval,
  ...changes,
});

export const roleContext = (context: Context & { from?: string }): Context =>
  contextWith(context, { self: groupOf(context.self), ...(context.from && { from: groupOf(context.from) }) });

export function stepOf(role: string, result: unknown): Step<unknown> {
  if (Array.isArray(result) && result.length > 0) return result as Step<unknown>;
  throw new Mistake(
    `A handler of the ${role} returned ${JSON.stringify(result)}: return [state, ...effects].`,
  );
}

/** A message to a group goes to all its replicas. */
export function addressed(role: string, effect: Effect, { cluster }: Context): Effect[] {
  if (["reply", "refuse", "invoke", "complete", "sync", "choose"].includes(effect?.type))
    throw new Mistake(
      `The ${role} cannot use ${effect.type} in this lab. Groups and clients send messages and set timers, and only the client replies.`,
    );
  if (effect?.type !== "send" || !cluster.includes(`${effect.to}1`)) return [effect];
  return replicasOf(effect.to).map((to) => ({ ...effect, to }));
}

/** Wraps handlers. `call` runs the original one with the event's message, if there is one. */
export const wrapAll = <State>(
  handlers: object,
  wrap: (state: State, context: Context, call: (inner: unknown, context: Context) => unknown) => Step<State>,
  prefix = "",
) =>
  Object.fromEntries(
    Object.entries(handlers).map(([name, handler]: [string, Handler]) => [
      prefix + name,
      (state: State, ...others: unknown[]) =>
        wrap(state, others.at(-1) as Context, (inner, context) =>
          handler(inner, ...others.with(-1, context)),
        ),
    ]),
  );
