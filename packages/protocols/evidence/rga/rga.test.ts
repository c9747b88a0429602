import { covered, deep } from "@lightcone/config/covered";
import { simulate } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { type Item, rga, sessionOf, textsOf } from "../../src/rga/index.ts";
import { mutants } from "./mutants.ts";
import { editing, network, runs } from "./runs.ts";

const seeds = Array.from({ length: deep(60, 3_000) }, (_, index) => index + 1);

function textsAfter(text: string, log: Parameters<typeof sessionOf>[0]) {
  const { script, options } = sessionOf(log);
  return Object.values(textsOf(simulate(rga({ text, script }), options)));
}

/** The specification: a depth-first walk of the tree, with the newest child first. */
const walk = (items: readonly Item[], parent: string | null): Item[] =>
  items
    .filter(({ after }) => after === parent)
    .sort((a, b) => b.time - a.time || (a.author < b.author ? 1 : -1))
    .flatMap((item) => [item, ...walk(items, item.id)]);

it("edits stay on their side of a partition, and merge when it heals", () => {
  const log = [
    "cut",
    { at: "Ann", position: 2, insert: " Mom" },
    { at: "Bob", position: 2, insert: " Dad" },
  ] as const;
  expect(textsAfter("Hi!", log)).toEqual(["Hi Mom!", "Hi Dad!"]);
  expect(textsAfter("Hi!", [...log, "heal"])).toEqual(["Hi Dad Mom!", "Hi Dad Mom!"]);
  expect(textsAfter("Hi!", [...log, "heal", "cut", { at: "Ann", position: 2, remove: 4 }])).toEqual([
    "Hi Mom!",
    "Hi Dad Mom!",
  ]);
});

it("connected editors behave like one string", () => {
  for (const seed of seeds) {
    const text = Array.from("a😀c");
    const log = editing(seed).script.map((edit) => ({
      remove: 0,
      insert: "",
      ...edit,
      at: edit.at === "A" ? "Ann" : "Bob",
    }));
    for (const { position, remove, insert } of log) text.splice(position, remove, ...insert);
    expect(textsAfter("a😀c", log), `seed ${seed}`).toEqual([text.join(""), text.join("")]);
  }
  covered({ seeds: seeds.length });
});

it("all replicas end with every character, in the order of the tree, despite reordering and duplicates", () => {
  const all = seeds.map(runs["three editors"]);
  for (const run of all) {
    const world = run.worldAt(run.trace.length - 1);
    const items = walk(world.nodes[0]!.state!.items, null);
    expect(run.violations).toEqual([]);
    expect(items).toHaveLength(3 + 9 * 2);
    for (const { state } of world.nodes) expect(state).toEqual({ items, waiting: [] });
  }
  expect(all.some(({ unreached }) => unreached.length === 0)).toBe(true);
  covered({ seeds: seeds.length });
});

it.each(Object.keys(mutants()))("a property fails if %s", (name) => {
  const isCaught = (seed: number) => {
    const { protocol, killedBy } = mutants(editing(seed))[name]!;
    return simulate(protocol, { ...network, seed }).violations.some(({ property }) => property === killedBy);
  };
  expect(seeds.some(isCaught)).toBe(true);
});
