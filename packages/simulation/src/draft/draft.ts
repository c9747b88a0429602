import { Immer } from "immer";
import type { Effect } from "../protocol/effects.ts";
import type { Step } from "../protocol/protocol.ts";

/** A value without `readonly`, at any depth. Use it as the parameter type of functions that change a draft. */
export type Draft<Value> = Value extends object
  ? { -readonly [Key in keyof Value]: Draft<Value[Key]> }
  : Value;

/** The kernel freezes the states that it checks. Freezing all others would only take time. */
const immer = new Immer({ autoFreeze: false });

/**
 * Returns a copy of a value with the changes that `change` makes to its draft. Unchanged parts are shared. The return
 * value of `change` is ignored.
 *
 * @example
 * const before = { term: 1, log: ["x"] };
 * const after = produce(before, (draft) => {
 *   draft.term += 1;
 *   draft.log.push("y");
 * });
 * [before, after];
 */
export function produce<Value>(value: Value, change: (draft: Draft<Value>) => void): Value {
  return immer.produce(value, (draft: unknown) => void change(draft as Draft<Value>));
}

/**
 * Makes a handler from a function that assigns to the fields of its state. The function returns only its list of
 * effects, or nothing. The state must be an object or an array.
 *
 * @example
 * type Hello = { type: "Hello" };
 * const { broadcast } = effects<Hello>();
 *
 * const greeters = defineProtocol<{ heard: string[] }, Hello>({
 *   name: "greeters",
 *   init: ({ peers }) => [{ heard: [] }, ...broadcast(peers, { type: "Hello" })],
 *   onMessage: {
 *     Hello: drafting((state, _message, { from }) => {
 *       state.heard.push(from);
 *     }),
 *   },
 *   onTimer: {},
 * });
 * simulate(greeters, { nodes: 3, model: systemModel({ timing: synchronous({ deltaMs: 20 }) }) });
 */
export function drafting<
  State,
  Rest extends readonly unknown[],
  Message = never,
  Timer extends string = never,
>(
  handler: (state: Draft<NoInfer<State>>, ...rest: Rest) => readonly Effect<Message, Timer>[] | void,
): (state: State, ...rest: Rest) => Step<State, Message, Timer>;
/** Outside of a protocol, the type of the state comes from the parameter. */
export function drafting<
  State,
  Rest extends readonly unknown[],
  Message = never,
  Timer extends string = never,
>(
  handler: (state: State, ...rest: Rest) => readonly Effect<Message, Timer>[] | void,
): (state: State, ...rest: Rest) => Step<State, Message, Timer>;
export function drafting(
  handler: (state: unknown, ...rest: unknown[]) => unknown,
): (state: unknown, ...rest: unknown[]) => readonly unknown[] {
  return (state, ...rest) => {
    if (typeof state !== "object" || state === null)
      throw new TypeError(
        `drafting needs a state with fields, but this one is ${String(state)}: use an object, such as { value: ... }.`,
      );
    // The whole step is drafted, because a message may contain parts of the state's draft.
    return produce<unknown[]>([state], (draft) => {
      const returned: unknown = handler(draft[0], ...rest) ?? [];
      if (!Array.isArray(returned) || returned.includes(draft[0]))
        throw new TypeError(
          "A function in drafting(...) returns a list of effects without the state, such as [send(...)], or nothing. It cannot be async.",
        );
      draft.push(...(returned as unknown[]));
    });
  };
}
