/** The values over which a game with inputs is searched, in the page and by `check`. */
import type { InputValue } from "./inputs.ts";

/** The part of a lesson's input that decides its values. */
export type InputRange = { readonly name: string; readonly value: InputValue } & (
  | { readonly kind: "slider"; readonly min: number; readonly max: number; readonly step: number }
  | { readonly kind: "choice"; readonly options: readonly string[] }
  | { readonly kind: "toggle" | "seed" | "editors" }
);

/** Values by the names of their inputs. */
export type Setting = Readonly<Record<string, InputValue>>;

export type Settings = {
  /** Each has a value for every input, and no two are equal. */
  readonly settings: readonly Setting[];
  /** Whether a reader can choose no others. */
  readonly isComplete: boolean;
};

type Solution = readonly (string | { readonly set: Setting })[];

/** The values after a goal's solution. Without one, they are the lesson's own. */
export function applySolution(inputs: readonly InputRange[], solution: Solution = []): Setting {
  const set = new Map(solution.flatMap((step) => (typeof step === "string" ? [] : Object.entries(step.set))));
  return Object.fromEntries(inputs.map(({ name, value }) => [name, set.get(name) ?? value]));
}

/**
 * The solution's setting, the lesson's own, and then up to `most` others. If there are more, the inputs with the most values
 * give an even sample of them.
 */
export function listSettings(inputs: readonly InputRange[], solution: Solution = [], most = 64): Settings {
  const ranges = inputs.map((input) => getRange(input, most));
  const sizes = ranges.map(({ count }) => Math.min(count, most));
  while (sizes.reduce((product, size) => product * size, 1) > most)
    sizes[sizes.lastIndexOf(Math.max(...sizes))]!--;
  let grid: Setting[] = [{}];
  for (const [place, { name }] of inputs.entries()) {
    const values = sampleRange(ranges[place]!, sizes[place]!);
    grid = grid.flatMap((setting) => values.map((value) => ({ ...setting, [name]: value })));
  }
  const all = [applySolution(inputs, solution), applySolution(inputs), ...grid];
  return {
    settings: [...new Map(all.map((setting) => [JSON.stringify(setting), setting])).values()],
    isComplete: ranges.every(({ count, isEndless }, place) => !isEndless && count === sizes[place]),
  };
}

type Range = { readonly count: number; readonly isEndless?: boolean; at(place: number): InputValue };

/** Removes the error of steps such as 0.1. */
const roundValue = (value: number) => Number(value.toPrecision(12));

function getRange(input: InputRange, seeds: number): Range {
  if (input.kind === "slider") {
    const { min, max, step } = input;
    return {
      count: Math.floor(roundValue((max - min) / step)) + 1,
      at: (place) => roundValue(min + place * step),
    };
  }
  if (input.kind === "choice") return { count: input.options.length, at: (place) => input.options[place]! };
  if (input.kind === "toggle") return { count: 2, at: (place) => place === 1 };
  if (input.kind === "seed") return { count: seeds, isEndless: true, at: (place) => place + 1 };
  return { count: 1, isEndless: true, at: () => input.value };
}

const sampleRange = ({ count, at }: Range, size: number): InputValue[] =>
  Array.from({ length: size }, (_, place) => at(Math.round((place * (count - 1)) / Math.max(1, size - 1))));
