import { listed } from "@lightcone/base";
import { Mistake } from "@lightcone/simulation";
import { checkedOptions, eachItem } from "@lightcone/simulation/parts";
import type { Shape, Sketch } from "../data.ts";
import { labeledBox, onCircle } from "./shapes.ts";
import { sketch } from "./sketch.ts";

type Ring = {
  /** A node may have several positions. */
  readonly positions: readonly { readonly node: string; readonly at: number }[];
  readonly keys: readonly number[];
  /** The node that joins or leaves. */
  readonly dashed?: string;
};

const center = { x: 160, y: 156 };
const radius = 116;

/**
 * A sketch of a hash ring from 0 to 99. Keep nodes and keys at least 6 apart. Each key is a spot.
 *
 * @example
 * ringSketch({ positions: [{ node: "A", at: 10 }, { node: "B", at: 60 }], keys: [35, 80], dashed: "B" });
 */
export function ringSketch(given: Ring): Sketch {
  checkedOptions("ringSketch", given, {
    positions: eachItem({ node: "text", at: "number" }),
    keys: "list",
    dashed: "text",
  });
  const { positions, keys, dashed } = given;
  const nodes = [...new Set(positions.map(({ node }) => node))].sort();
  const bend = [88, 92, 96, 0, 4, 8, 12].map((at) => place(at, -70));
  const shapes: Shape[] = [
    { kind: "circle", ...center, radius, tone: "quiet" },
    { kind: "line", points: bend.map(({ x, y }) => [x, y] as const), tone: "quiet", hasArrow: true },
    { kind: "text", ...center, text: "clockwise", tone: "quiet" },
    ...positions.flatMap(({ node, at }): Shape[] => [
      ...labeledBox(node, {
        ...place(at),
        width: 24,
        height: 24,
        tone: nodes.indexOf(node),
        fill: node === dashed ? "paper" : "solid",
        isDashed: node === dashed,
      }),
      { kind: "text", ...place(at, 28), text: `${at}`, size: 13, tone: "quiet" },
    ]),
    ...keys.flatMap((key): Shape[] => [
      { kind: "circle", ...place(key), radius: 4, fill: "solid" },
      { kind: "text", ...place(key, -21), text: `${key}`, isBold: true },
    ]),
  ];
  const spots = keys.map((key) => ({ name: `${key}`, ...place(key, -21), width: 32, height: 32 }));
  const places = listed(positions.map(({ node, at }) => `${node} at ${at}`));
  return sketch({
    description: `A ring runs clockwise from 0 to 99, with ${places}. The keys are ${listed(keys)}.`,
    wide: { width: 320, height: 312, shapes, spots },
  });
}

function place(at: number, outward = 0) {
  if (!(at >= 0 && at < 100))
    throw new Mistake(`ringSketch has the position ${at}: give a number from 0 to 99.`);
  return onCircle(center, radius + outward, at / 100);
}
