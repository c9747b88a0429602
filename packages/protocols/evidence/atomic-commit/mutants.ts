/** Two-phase commit and Paxos Commit with one rule broken, and the property that detects it. */
import { paxosCommit, type PaxosCommitOptions } from "../../src/atomic-commit/paxos-commit.ts";
import { consistency, preparedFirst, stability } from "../../src/atomic-commit/properties.ts";
import { twoPhaseCommit, type TwoPhaseOptions } from "../../src/atomic-commit/two-phase-commit.ts";
import type { Mutant } from "../../src/shared/mutant.ts";

export function twoPhaseMutants(
  options: Partial<TwoPhaseOptions> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof twoPhaseCommit>>>> {
  const right = twoPhaseCommit(options);
  const { onMessage, onTimer } = right;
  return {
    "a prepared resource manager loses its patience and aborts": {
      killedBy: consistency,
      protocol: {
        ...right,
        onTimer: {
          ...onTimer,
          patience: (state) =>
            state.role === "resource manager" ? [{ ...state, phase: "aborted" }] : [state],
        },
        onMessage: {
          ...onMessage,
          Commit: (state, message, context) =>
            state.role === "resource manager" && state.phase === "aborted"
              ? [state]
              : onMessage.Commit(state, message, context),
        },
      },
    },
    "a coordinator that restarts forgets what it has decided": {
      killedBy: stability,
      protocol: {
        ...right,
        onRestart: (kept: never, context) =>
          context.self === context.cluster.at(-1) ? right.init(context) : right.onRestart!(kept, context),
      },
    },
    "the coordinator tells its decision before it is on disk": {
      killedBy: stability,
      protocol: {
        ...right,
        onMessage: {
          ...onMessage,
          Vote(...given) {
            const [next, ...effects] = onMessage.Vote(...given);
            return [next, ...effects.filter(({ type }) => type !== "sync")];
          },
        },
      },
    },
    "the coordinator commits when the first one is prepared": {
      killedBy: preparedFirst,
      protocol: {
        ...right,
        onMessage: {
          ...onMessage,
          Vote: (state, message, context) =>
            onMessage.Vote(
              state.role === "coordinator" ? { ...state, prepared: context.cluster.slice(1, -1) } : state,
              message,
              context,
            ),
        },
      },
    },
  };
}

export function paxosCommitMutants(
  options: Partial<PaxosCommitOptions> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof paxosCommit>>>> {
  const right = paxosCommit(options);
  const { onMessage } = right;
  return {
    "a new leader does not look at what others have accepted": {
      killedBy: stability,
      protocol: {
        ...right,
        onMessage: {
          ...onMessage,
          Phase1b: (state, message, context) =>
            onMessage.Phase1b(state, { ...message, accepted: {} }, context),
        },
      },
    },
    "an acceptor takes votes of ballot 0 after it has promised a higher one": {
      killedBy: stability,
      protocol: {
        ...right,
        onMessage: {
          ...onMessage,
          Vote: (state, message, context) =>
            onMessage.Vote(state.role === "acceptor" ? { ...state, promised: 0 } : state, message, context),
        },
      },
    },
  };
}
