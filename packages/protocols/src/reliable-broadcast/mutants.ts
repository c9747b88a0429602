/** Reliable broadcast with one rule broken, and the property that each mutant violates. Lessons import these mutants. */
import type { Mutant } from "../shared/mutant.ts";
import { agreement, integrity, reliableBroadcast, validity } from "./reliable-broadcast.ts";

type Crash = ReturnType<typeof reliableBroadcast>;

/**
 * Variants of `reliableBroadcast` with one mistake each, by name.
 *
 * @example
 * Object.keys(reliableBroadcastMutants());
 */
export function reliableBroadcastMutants(): Readonly<Record<string, Mutant<Crash>>> {
  const sound = reliableBroadcast();
  const { Message } = sound.onMessage;
  const mutant = (changed: typeof Message): Crash => ({ ...sound, onMessage: { Message: changed } });
  return {
    "passes nothing on": {
      protocol: mutant((state, message, context) => {
        const [after] = Message(state, message, context);
        return [{ ...after, hasToldAll: state.hasToldAll }];
      }),
      killedBy: agreement,
    },
    "passes it on to one node only": {
      protocol: mutant((state, message, context) => {
        const [after, ...rest] = Message(state, message, context);
        return [{ ...after, hasToldAll: state.hasToldAll }, ...rest.slice(0, 1)];
      }),
      killedBy: agreement,
    },
    "delivers every copy": {
      protocol: mutant((state, message, context) => {
        const [after, ...rest] = Message(state, message, context);
        return [{ ...after, delivered: [...state.delivered, message.value] }, ...rest];
      }),
      killedBy: integrity,
    },
    "waits for a second copy": {
      protocol: mutant((state, message, context) => {
        const isFirst = state.heardFrom.length === 0 && state.delivered.length === 0;
        return isFirst ? [{ ...state, heardFrom: [context.from] }] : Message(state, message, context);
      }),
      killedBy: validity,
    },
  };
}
