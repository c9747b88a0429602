import { Mistake } from "../values/mistake.ts";
import type { NodeId } from "./protocol.ts";

/** The names of nodes that are given by their number ("A", "B", ...) or as a list. Error messages name the `caller`. */
export function nameNodes(nodes: number | readonly NodeId[], caller: string): readonly NodeId[] {
  if (typeof nodes === "number") {
    if (!Number.isInteger(nodes) || nodes < 1) {
      throw new Mistake(
        `${caller}({ nodes }) is ${nodes}: give a whole number of nodes, at least 1, or a list of names.`,
      );
    }
    return Object.freeze(Array.from({ length: nodes }, (_, i) => letters(i)));
  }
  if (!Array.isArray(nodes))
    throw new Mistake(`${caller} needs nodes: give their number, or a list of names.`);
  return nodes;
}

/** A to Z, then AA, AB, ... */
const letters = (i: number): string =>
  (i < 26 ? "" : letters(Math.floor(i / 26) - 1)) + String.fromCharCode(65 + (i % 26));
