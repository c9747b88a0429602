import { expect, test } from "vitest";
import { findChain, findCycles, findDependents } from "./graph.ts";

/** Counts how often a graph is asked for the needs of a node. */
class CountingGraph extends Map<string, ReadonlySet<string>> {
  steps = 0;
  override get(node: string) {
    this.steps += 1;
    return super.get(node);
  }
}

const order = Array.from({ length: 300 }, (_, place) => `cell-${place}`);
const line = () =>
  new CountingGraph(order.map((id, place) => [id, new Set(place > 0 ? [order[place - 1]!] : [])]));

test("a long chain is examined in a few steps for each cell", () => {
  const graph = line();
  expect(findChain(graph, order, order.at(-1)!)).toEqual(order);
  expect(findDependents(graph, order, order[0]!)).toEqual(order.slice(1));
  expect(findCycles(graph, order)).toEqual([]);
  expect(graph.steps).toBeLessThan(5 * order.length);
});

test("a cycle has only the cells that need one another", () => {
  const graph = line()
    .set("cell-1", new Set(["cell-0", "cell-3"]))
    .set("cell-7", new Set(["cell-7"]));
  expect(findCycles(graph, order)).toEqual([["cell-1", "cell-2", "cell-3"], ["cell-7"]]);
});
