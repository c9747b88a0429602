/**
 * Ben-Or's phases as a plain function. A schedule chooses whose votes each node receives, and the rest follows. Without
 * crashes it does the same as `ben-or.ts`, a thousand times as fast, and it counts the phases until a node decides.
 */
import { draw, Mistake, type Stream, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import type { Bit } from "./ben-or.ts";

/** A value, or -1 for a proposal without a value. */
type Vote = 0 | 1 | -1;

/** The `need` senders that a node hears, itself included. The schedule sees all votes of the step, and the receiver. */
export type Schedule = (
  votes: readonly Vote[],
  receiver: number,
  need: number,
  kind: "Report" | "Proposal",
) => readonly number[];

export type Size = { readonly n: number; readonly f: number };

/**
 * Plays one phase. Returns the new values, and whether a node decided. `flip` is the coin of a node that saw no
 * proposal.
 */
export function playPhase(
  { n, f }: Size,
  values: readonly Bit[],
  schedule: Schedule,
  flip: (node: number) => Bit,
): { readonly values: readonly Bit[]; readonly isDecided: boolean } {
  const need = n - f;
  const count = (votes: readonly Vote[], senders: readonly number[], value: Bit): number => {
    let found = 0;
    for (const sender of senders) if (votes[sender] === value) found++;
    return found;
  };
  const proposals = values.map((_, node): Vote => {
    const senders = schedule(values, node, need, "Report");
    return 2 * count(values, senders, 0) > n ? 0 : 2 * count(values, senders, 1) > n ? 1 : -1;
  });
  let isDecided = false;
  const next = proposals.map((_, node): Bit => {
    const senders = schedule(proposals, node, need, "Proposal");
    const zeros = count(proposals, senders, 0);
    const ones = count(proposals, senders, 1);
    if (Math.max(zeros, ones) > f) isDecided = true;
    return zeros > 0 ? 0 : ones > 0 ? 1 : flip(node);
  });
  return { values: next, isDecided };
}

const others = (votes: readonly Vote[], receiver: number) =>
  [...votes.keys()].filter((node) => node !== receiver);

/**
 * The scheduler that sees everything, against private coins. As long as two values are held, it lets each node hear
 * both, so no node proposes: with n = 2f + 1 a node hears f + 1 votes, and would have to see all of them equal. It
 * loses only when the coins of all n nodes are equal, with probability 2^(1 - n) in each phase.
 */
export const keepEverybodyUndecided: Schedule = (votes, receiver, need) => {
  const differing = votes.findIndex((value) => value !== votes[receiver]);
  const heard = differing < 0 ? [receiver] : [receiver, differing];
  for (let node = 0; heard.length < need; node++)
    if (node !== receiver && node !== differing) heard.push(node);
  return heard;
};

/**
 * The same scheduler against a common coin, which would make all values equal at once. It picks one node that holds the more
 * frequent value and shows it only that value. The node proposes it, and the scheduler hides the proposal from all others.
 * Half of the time the coin is the other value, and two values remain.
 */
export const keepOneApart: Schedule = (votes, receiver, need, kind) => {
  const frequent = 2 * votes.filter((value) => value === 1).length > votes.length ? 1 : 0;
  if (kind === "Report") {
    if (receiver !== votes.indexOf(frequent)) return keepEverybodyUndecided(votes, receiver, need, kind);
    return [...votes.keys()].filter((node) => votes[node] === frequent).slice(0, need);
  }
  const silent = others(votes, receiver).filter((node) => votes[node] === -1);
  return [receiver, ...silent, ...others(votes, receiver).filter((node) => votes[node] !== -1)].slice(
    0,
    need,
  );
};

/** Each node hears a random set of senders. */
export function atRandom(chance: Stream): Schedule {
  let drawn = 0;
  return (votes, receiver, need) => {
    const rest = others(votes, receiver);
    const picked = [receiver];
    while (picked.length < need)
      picked.push(...rest.splice(Math.floor(rest.length * draw(chance, drawn++)), 1));
    return picked;
  };
}

/** In each phase every node looks at the votes of all nodes. This number of votes takes a few seconds. */
const mostVotes = 300_000_000;

/**
 * The phase in which a node first decides, with random inputs. `trial` selects an independent set of draws.
 *
 * @example
 * firstDecision({ n: 5, f: 2 }, { scheduler: "random", coin: "private" }, { seed: 1, trial: 0 });
 */
export function firstDecision(
  size: Size,
  given: { readonly scheduler: "sees everything" | "random"; readonly coin: "private" | "common" },
  chance: { readonly seed: number; readonly trial: number },
): number {
  checkedOptions("firstDecision", size, ["n", "f"]);
  const { scheduler, coin } = checkedOptions("firstDecision", given, {
    scheduler: ["sees everything", "random"],
    coin: ["private", "common"],
  });
  const { seed, trial } = checkedOptions("firstDecision", chance, ["seed", "trial"]);
  requireRanges("firstDecision", { n: [size.n, whole(1, 10_000)], f: [size.f, whole(0)] });
  if (2 * size.f >= size.n)
    throw new Mistake(
      `With ${size.f} of ${size.n} nodes faulty, the nodes may never decide: give firstDecision an f below half of n.`,
    );
  const coins = stream(seed, "ben-or", `${trial}`);
  const bit = (index: number): Bit => (draw(coins, index) < 0.5 ? 0 : 1);
  const adversary = coin === "common" ? keepOneApart : keepEverybodyUndecided;
  const schedule = scheduler === "random" ? atRandom(stream(seed, "ben-or schedule", `${trial}`)) : adversary;
  let values: readonly Bit[] = Array.from({ length: size.n }, (_, node) => bit(node));
  for (let phase = 1; ; phase++) {
    const flip = (node: number) => bit(phase * size.n + (coin === "common" ? 0 : node));
    const played = playPhase(size, values, schedule, flip);
    if (played.isDecided) return phase;
    if (phase * size.n ** 2 > mostVotes)
      throw new Mistake(
        `No node has decided after ${phase} phases: give firstDecision fewer than ${size.n} nodes.`,
      );
    values = played.values;
  }
}
