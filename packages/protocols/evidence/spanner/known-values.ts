/**
 * An exploration meets the same few values and calls in thousands of worlds. These tools store each value and make each call
 * once.
 */
import { canonicalText } from "@lightcone/simulation/parts";

/** Numbers values from 0. Equal values get the same number. */
export class Numbered<Value> {
  private readonly numbers = new Map<string, number>();
  private readonly values: Value[] = [];

  numberOf(value: Value): number {
    const text = canonicalText(value);
    const known = this.numbers.get(text);
    if (known !== undefined) return known;
    this.numbers.set(text, this.values.length);
    return this.values.push(value) - 1;
  }

  valueOf(number: number): Value {
    return this.values[number]!;
  }
}

/** The calls that begin with the same arguments: the result if these are all, and the calls with one more. */
type Calls<Result> = { result?: Result; longer?: Map<string | number, Calls<Result>> };

/** Memoizes a pure function. */
export function remembering<Given extends readonly (string | number)[], Result>(
  compute: (...given: Given) => Result,
): (...given: Given) => Result {
  const all: Calls<Result> = {};
  return (...given) => {
    let calls = all;
    for (const argument of given) {
      const longer = (calls.longer ??= new Map<string | number, Calls<Result>>());
      if (!longer.has(argument)) longer.set(argument, {});
      calls = longer.get(argument)!;
    }
    return (calls.result ??= compute(...given));
  };
}
