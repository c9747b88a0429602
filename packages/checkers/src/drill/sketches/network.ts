import { listed } from "@lightcone/base";
import { Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Sketch } from "../data.ts";
import { labeledBox, lineBetween, onCircle } from "./shapes.ts";
import { sketch } from "./sketch.ts";

type Network = {
  readonly nodes: readonly string[];
  /** The links that work, in both directions. */
  readonly links: readonly (readonly [string, string])[];
  readonly crashed?: readonly string[];
};

/**
 * A sketch of up to about seven nodes and their links. Each node is a spot.
 *
 * @example
 * networkSketch({ nodes: ["A", "B", "C"], links: [["A", "B"]], crashed: ["B"] });
 */
export function networkSketch(given: Network): Sketch {
  checkedOptions("networkSketch", given, ["nodes", "links", "crashed"]);
  const { nodes, links, crashed = [] } = given;
  const unknown = [...links.flat(), ...crashed].find((node) => !nodes.includes(node));
  if (unknown !== undefined)
    throw new Mistake(`networkSketch has no node "${unknown}": use ${listed(nodes, "or")}.`);
  const at = (node: string) => onCircle({ x: 160, y: 132 }, 106, nodes.indexOf(node) / nodes.length);
  const shapes = [
    ...links.map(([one, other]) => lineBetween(at(one), at(other))),
    ...nodes.flatMap((node, tone) =>
      crashed.includes(node)
        ? labeledBox(`${node}\ncrashed`, {
            ...at(node),
            width: 62,
            height: 42,
            tone: "trouble",
            isDashed: true,
          })
        : labeledBox(node, { ...at(node), tone, fill: "solid" }),
    ),
  ];
  const spots = nodes.map((name) => ({
    name,
    ...at(name),
    width: crashed.includes(name) ? 70 : 46,
    height: 46,
  }));
  const sentences = [
    `The nodes are ${listed(nodes)}.`,
    ...links.map(([one, other]) => `${one} is linked with ${other}.`),
    ...crashed.map((node) => `${node} has crashed.`),
  ];
  return sketch({ description: sentences.join(" "), wide: { width: 320, height: 264, shapes, spots } });
}
