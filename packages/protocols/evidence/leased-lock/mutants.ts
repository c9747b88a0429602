/** The leased lock with one rule broken in each mutant. `killedBy` is the property that catches it. */
import { defineProtocol, type Step } from "@lightcone/simulation";
import {
  fencing,
  leasedLock,
  mutualExclusion,
  newTokens,
  type State,
} from "../../src/leased-lock/leased-lock.ts";
import type { Message, Options, Timer } from "../../src/leased-lock/messages.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

type Service = ReturnType<typeof leasedLock>;
type Result = Step<State, Message, Timer>;

/** Removes the wait for the disk. */
const withoutSync = ([state, ...effects]: Result): Result => [
  state,
  ...effects.filter(({ type }) => type !== "sync"),
];

export function mutants(options: Partial<Options> = {}): Readonly<Record<string, Mutant<Service>>> {
  const correct = leasedLock(options);
  const { onMessage, onTimer, onRestart } = correct;
  return {
    "the storage does not look at tokens": {
      protocol: leasedLock({ ...options, isFenced: false }),
      killedBy: fencing,
    },
    "nobody looks at a lease again when the wait is over, as in etcd 3.4.3": {
      protocol: leasedLock({ ...options, looksAgain: false }),
      killedBy: mutualExclusion,
    },
    "the server forgets its token": {
      protocol: defineProtocol({
        ...correct,
        onRestart: (kept: never, context) => {
          const [state, ...effects] = onRestart!(kept, context);
          return state.role === "server" ? [{ ...state, token: 0 }, ...effects] : [state, ...effects];
        },
      }),
      killedBy: newTokens,
    },
    "a server that comes back grants at once": {
      protocol: defineProtocol({
        ...correct,
        onRestart: (kept: never, context) => {
          const [state, ...effects] = onRestart!(kept, context);
          return state.role === "server" ? [{ ...state, isBack: false }] : [state, ...effects];
        },
      }),
      killedBy: mutualExclusion,
    },
    "the lock is granted before its token is on disk": {
      protocol: defineProtocol({
        ...correct,
        onMessage: {
          ...onMessage,
          Acquire: (...asked) => withoutSync(onMessage.Acquire(...asked)),
          Release: (...asked) => withoutSync(onMessage.Release(...asked)),
        },
        onTimer: { ...onTimer, expire: (...asked) => withoutSync(onTimer.expire(...asked)) },
      }),
      killedBy: newTokens,
    },
  };
}
