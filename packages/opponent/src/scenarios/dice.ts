/** The random choices of the generators. They follow from a fixed seed, so a verdict repeats. */
import { type Draws, drawsOf, shuffled } from "@lightcone/simulation/parts";
import { scale } from "./picks.ts";

export class Dice {
  private readonly draws: Draws;

  constructor(seed: number, purpose: string) {
    this.draws = drawsOf(seed, purpose, 0);
  }

  /** A number from [0, 1). */
  fraction(): number {
    return this.draws.share();
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  below(count: number): number {
    return this.draws.below(count);
  }

  /** An integer from 0 to `most`, of any order of magnitude. */
  upTo(most: number): number {
    return scale(this.fraction(), most);
  }

  choose<Value>(...values: Value[]): Value {
    return values[this.below(values.length)]!;
  }

  /** Undefined if the list is empty. */
  chooseFrom<Value>(values: readonly Value[]): Value | undefined {
    return values[this.below(values.length)];
  }

  shuffle<Value>(values: readonly Value[]): Value[] {
    return shuffled(values, this.draws);
  }
}
