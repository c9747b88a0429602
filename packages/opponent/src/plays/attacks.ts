/** The sources of plays in one run: all attacks with the fewest moves first, a sample of them, and a play that the author has written. */
import type { SearchExtent, Survival } from "@lightcone/contract";
import { movesIn, type PlainTurn } from "@lightcone/contract/moves";
import type { Run } from "@lightcone/simulation";
import { Dice } from "../scenarios/dice.ts";
import { measureRun, type Observer, type OpponentMove, type OpponentTurn, type Play } from "./play.ts";
import type { Player } from "./player.ts";
import type { Plan } from "./round-rules.ts";
import { scheduleMove, shortenFault } from "./schedule-move.ts";

/** The turns of the goal's `solution`, as far as this code allows them, and whether that is to their end. */
export type FollowSolution = (
  run: Run,
  meter: Observer,
) => { readonly turns: readonly PlainTurn[]; readonly isComplete: boolean };

/** A play in the queue, with the remaining turns of the plans that begin with it. */
type Branch = {
  readonly turns: readonly OpponentTurn[];
  readonly plans: readonly Plan[];
  readonly isPlain: boolean;
};

export class Attacks {
  /** The number of plays so far. */
  plays = 0;
  /** Whether `enumerate` has come to its end. */
  isFinished: boolean;
  readonly player: Player;
  /** `enumerate` has tried all plays with up to this many moves. */
  private completeMoves = 0;
  private sampled: number | undefined;
  private hasTriedSolution = false;
  /** For each turn of a plan that the search has reached, the moves that it could make there. */
  private readonly made = new Map<Plan[number], Set<OpponentMove>>();

  constructor(player: Player) {
    this.player = player;
    this.isFinished = player.rules.plans.length === 0;
  }

  /** The outcome after each move of each attack, those with fewer moves first. */
  *enumerate(): Generator<Play> {
    const { player } = this;
    if (this.isFinished) return;
    const queue: Branch[] = [{ turns: player.plain.turns, plans: player.rules.plans, isPlain: true }];
    for (const branch of queue) {
      this.completeMoves = movesIn(branch.turns).length;
      const play = player.repeat(branch.turns);
      for (const move of new Set(branch.plans.flatMap((plan) => plan[0]!))) {
        const fitting = branch.plans.filter((plan) => plan[0]!.includes(move));
        const plans = fitting.filter((plan) => plan.length > 1).map((plan) => plan.slice(1));
        let { isPlain } = branch;
        for (const next of this.enumerateOutcomes(play, move, isPlain)) {
          for (const [choices] of fitting) this.reach(choices!).add(move);
          this.plays++;
          yield next;
          if (plans.length > 0) queue.push({ turns: next.turns, plans, isPlain });
          isPlain = false;
        }
      }
      // The budget can end at any play, so a turn without a move counts only now.
      for (const [choices] of branch.plans) this.reach(choices!);
    }
    this.isFinished = true;
  }

  /** Attacks whose moves, moments and lengths follow from fixed seeds. It yields null in place of a repeated play and after each attack, so that the caller can stop. */
  *sample(effort: number): Generator<Play | null> {
    const tried = new Set<string>();
    const start = this.player.repeat(this.player.plain.turns);
    for (let seed = 1; seed <= effort / measureRun(0); seed++) {
      for (const play of this.drawAttack(start, seed)) {
        const key = JSON.stringify(play.turns.flatMap(({ edits }) => edits));
        const isNew = !tried.has(key);
        tried.add(key);
        this.sampled = tried.size;
        if (isNew) this.plays++;
        yield isNew ? play : null;
      }
      yield null;
    }
  }

  /** A long solution may lie beyond the reach of the other sources, and listed attacks need not include it. */
  *replaySolution(follow: FollowSolution | undefined): Generator<Play> {
    const { player } = this;
    const { goal, plans } = player.rules;
    if (follow === undefined || goal.solution === undefined || plans.length === 0) return;
    const { turns, isComplete } = follow(player.run, player.meter);
    this.hasTriedSolution = isComplete;
    yield player.settle(turns);
  }

  /** @param hasSampledFully whether the sample has had its share, and was not ended by a failure */
  report(limit: number, hasSampledFully = false): Survival {
    const { isFinished, player } = this;
    const { plans, listsAttacks } = player.rules;
    const seeded: SearchExtent | false = hasSampledFully &&
      !isFinished && { plays: this.sampled ?? 0, moves: this.completeMoves };
    const impossible = (isFinished || seeded) && listsAttacks && this.findImpossibleMove()?.name;
    return {
      kind: "survived",
      tried: { buttons: { plays: 0, moves: 0 }, everything: { plays: this.plays, moves: 0 } },
      moves: Math.max(0, ...plans.map((plan) => plan.length)),
      isFinished: isFinished && player.undecided === undefined,
      ...(seeded && { seeded }),
      hasTriedSolution: this.hasTriedSolution,
      horizonMs: player.horizon / 1_000,
      events: { spent: player.spent, limit },
      ...(impossible && { impossibleMove: impossible }),
    };
  }

  /** Notes that the search has reached this turn, and returns the moves that it has made there. */
  private reach(choices: Plan[number]): Set<OpponentMove> {
    const moves = this.made.get(choices) ?? new Set();
    this.made.set(choices, moves);
    return moves;
  }

  private *enumerateOutcomes(play: Play, move: OpponentMove, isPlain: boolean): Generator<Play> {
    const { player } = this;
    let isFirst = true;
    for (const way of scheduleMove(play, move, player.hasClocks)) {
      const longest = player.tryMove(play, way.scheduled, isPlain && isFirst);
      if (longest === null) continue;
      yield longest;
      isFirst = false;
      for (const shorter of shortenFault(way, longest.execution)) {
        const next = player.tryMove(play, shorter);
        if (next !== null) yield next;
      }
    }
  }

  /** The outcome after each move of one attack. */
  private *drawAttack(start: Play, seed: number): Generator<Play> {
    const { player } = this;
    const dice = new Dice(seed, "attack");
    let turns: readonly OpponentTurn[] = [];
    for (const choices of dice.chooseFrom(player.rules.plans) ?? []) {
      const play = turns.length === 0 ? start : player.repeat(turns);
      const waysByMove = choices.map((move) => [...scheduleMove(play, move, player.hasClocks)]);
      for (const [place, move] of choices.entries())
        if (waysByMove[place]!.length > 0) this.made.get(choices)?.add(move);
      const waysOfMove = dice.chooseFrom(waysByMove.filter((ways) => ways.length > 0)) ?? [];
      const way = dice.chooseFrom(waysOfMove);
      const longest = way && player.tryMove(play, way.scheduled);
      if (!way || !longest) return;
      yield longest;
      turns = longest.turns;
      const shorter = dice.chance(0.5) && dice.chooseFrom(shortenFault(way, longest.execution));
      const shortened = shorter && player.tryMove(play, shorter);
      if (!shortened) continue;
      yield shortened;
      turns = shortened.turns;
    }
  }

  /** After all attacks: a move that was never possible, or at which a whole plan ended. A plan may run out of messages to lose or delay. */
  private findImpossibleMove(): OpponentMove | undefined {
    const anywhere = new Set([...this.made.values()].flatMap((moves) => [...moves]));
    const needsMessage = ({ actions }: OpponentMove) =>
      actions.some(({ kind }) => kind === "lose" || kind === "delay");
    return [...this.made].flatMap(([choices, moves]) =>
      choices.filter((move) => !anywhere.has(move) || (moves.size === 0 && !needsMessage(move))),
    )[0];
  }
}
