import type { Item } from "@lightcone/site-builder/reference";

/** Examples have the seed and the budget of events that a lesson's cell has by default, so they also run in a notebook. */
export const exampleLimits = { seed: 1, budget: 100_000 } as const;

/** The examples of an item as cells. Readers' edits are saved under these ids, so they depend only on the name and the order. */
export const cellsOf = ({ name, examples }: Item) =>
  examples.map((source, place) => {
    const words = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`).replace(/^-/, "");
    return { kind: "cell", id: place === 0 ? words : `${words}-${place + 1}`, source } as const;
  });
