import { countConsoleCalls } from "../console.ts";
import { type Host, runChain, type RunningChain } from "../execute-chain.ts";
import { type Budget, openBudget } from "../meter.ts";
import { prepareRealm } from "../realm/prepare-realm.ts";
import type { RunRequest } from "../result.ts";
import type { Answer, Member, Part, Round, Work } from "./work.ts";

/** Computes parts of the work that a chain has reached. */
export type Reached = {
  compute(from: number, count: number): Part;
  /** Plays one round as a member of a team. The result is its message, or the outcome of the whole work. */
  play(round: Round): Int32Array | Part;
  /**
   * Restores the realm. It stays prepared for cells until then, because preparing it for each call would cost as much
   * as a part.
   */
  leave(): void;
};

type Helping = Omit<Reached, "leave">;

/**
 * Runs a chain up to the first work without an answer, and returns a function that computes parts of it with the cell's
 * own functions and variables. Null if the chain ends before that, which cannot happen after an attempt with the same
 * answers.
 */
export function reachWork(request: RunRequest, host: Host, answers: readonly Answer[]): Reached | null {
  let found: Helping | null = null;
  runChain(request, host, answers, (running, work) => {
    found = helpWith(work, running, host);
    throw running.suspend();
  });
  const helping = found as Helping | null; // the compiler does not know that the callback has run
  if (helping === null) return null;
  const { seed, restore, remove } = host.warmRealm?.prepared ?? prepareRealm(host.realm, request.seed);
  seed("", request.seed);
  return {
    compute(from, count) {
      const part = helping.compute(from, count);
      restore();
      return part;
    },
    play(round) {
      const reply = helping.play(round);
      if (!isView(reply)) restore(); // the rounds together are one call of the library
      return reply;
    },
    leave: remove,
  };
}

/** Saved before any cell runs, because a cell may replace it. */
const { isView } = ArrayBuffer;

function helpWith<Result>(
  work: Work<Result>,
  { budget, loops, spendFrom }: RunningChain,
  host: Host,
): Helping {
  const left = budget.limit - budget.spent();
  let calls = 0;
  const open = (): Budget => {
    calls = countConsoleCalls();
    const own = openBudget(left, (events, status) => host.onProgress?.(events, status));
    spendFrom(own);
    return own;
  };
  const finishPart = (own: Budget, text: string | null): Part => {
    own.close();
    if (countConsoleCalls() !== calls) return { kind: "failed" }; // the cell's own worker does the work again, and prints
    if (loops.endless() !== null) return { kind: "failed" }; // that worker reports the loop too
    if (own.exhaustion() !== null) return { kind: "exhausted", events: left + 1 };
    return text === null ? { kind: "failed" } : { kind: "done", text, events: own.spent() };
  };
  let ofTeam: Budget | null = null;
  let playing: Member | undefined;
  return {
    compute(from, count) {
      const own = open();
      try {
        return finishPart(own, work.write(work.compute(from, count)));
      } catch {
        return finishPart(own, null);
      }
    },
    play({ member, size, messages }) {
      ofTeam ??= open();
      try {
        playing ??= work.join?.(member, size);
        const reply = playing?.(messages) ?? null;
        return reply === null || typeof reply === "string" ? finishPart(ofTeam, reply) : reply;
      } catch {
        return finishPart(ofTeam, null);
      }
    },
  };
}
