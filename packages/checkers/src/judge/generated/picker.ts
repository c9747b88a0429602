import { draw, Mistake, stream } from "@lightcone/simulation";
import { listNeighbors } from "./aims.ts";

/** Seeded choices for a generated case. Each one shrinks toward its first possibility. */
export type Picker = {
  /** An integer between two bounds, inclusive. Both bounds and all orders of magnitude are common. */
  integer(least: number, most: number): number;
  /** One of the items, each with the same chance. */
  oneOf<const Item>(items: readonly Item[]): Item;
  /** A list whose length is chosen like an `integer`. */
  list<Item>(least: number, most: number, itemAt: (index: number) => Item): Item[];
  shuffled<Item>(items: readonly Item[]): Item[];
};

/** Chooses an integer from 0 to `most`. `byChance` makes that choice from random numbers in [0, 1). */
export type Choose = (most: number, byChance: (random: () => number) => number) => number;

export function randomChoices(seed: number): Choose {
  const source = stream(seed, "choices");
  let index = 0;
  return (_, byChance) => byChance(() => draw(source, index++));
}

/** Repeats earlier choices as far as they fit, and then takes the first possibility. */
export function givenChoices(choices: readonly number[]): Choose {
  let index = 0;
  return (most) => Math.min(most, choices[index++] ?? 0);
}

/** Also stores the choices in `choices`. */
export const recordChoices =
  (choose: Choose, choices: number[]): Choose =>
  (most, byChance) => {
    choices.push(choose(most, byChance));
    return choices.at(-1)!;
  };

/** @param aim a number whose neighbors half of the integers and lengths take, if their bounds allow it */
export function pickerOf(choose: Choose, aim?: number): Picker {
  function drawInteger(least: number, most: number, random: () => number): number {
    const near = aim === undefined ? [] : listNeighbors(aim, least, most);
    if (near.length > 0 && random() < 0.5) return near[Math.floor(random() * near.length)]!;
    return least + ofAnySize(most - least, random);
  }
  const below = (count: number) => choose(count - 1, (random) => Math.floor(random() * count));
  return {
    integer(least, most) {
      requireBounds("integer", least, most);
      return least + choose(most - least, (random) => drawInteger(least, most, random) - least);
    },
    oneOf(items) {
      if (items.length === 0)
        throw new Mistake("pick.oneOf was given an empty list: give at least one item.");
      return items[below(items.length)]!;
    },
    list<Item>(least: number, most: number, itemAt: (index: number) => Item) {
      requireBounds("list", least, most);
      const items: Item[] = [];
      let length: number | undefined;
      // Each item has its own choice to go on, so that shrinking can remove an item from the middle.
      const goesOn = (random: () => number) =>
        Number(items.length < (length ??= drawInteger(least, most, random)));
      while (items.length < least || (items.length < most && choose(1, goesOn) === 1))
        items.push(itemAt(items.length));
      return items;
    },
    shuffled(items) {
      const left = [...items];
      return items.map(() => left.splice(below(left.length), 1)[0]!);
    },
  };
}

function ofAnySize(most: number, random: () => number): number {
  const style = random();
  if (style < 0.1) return style < 0.05 ? 0 : most;
  const bits = 1 + Math.floor(random() * most.toString(2).length);
  return Math.floor(random() * (style < 0.4 ? most + 1 : Math.min(most + 1, 2 ** bits)));
}

function requireBounds(method: string, least: number, most: number): void {
  if (!Number.isSafeInteger(least) || !Number.isSafeInteger(most) || least > most)
    throw new Mistake(`pick.${method} was given ${least} and ${most}: give two integers, the smaller first.`);
}
