/**
 * A run can have any number of nodes, and a single counter can decide. Does your code compare all of them?
 */
import type { Vector } from "lightcone/protocols/logical-clocks";

function isEarlier(a: Vector, b: Vector) {
  const nodes = Object.keys(a).slice(0, 10);
  if (nodes.some((node) => a[node]! > b[node]!)) return false;
  return nodes.some((node) => a[node]! < b[node]!);
}
