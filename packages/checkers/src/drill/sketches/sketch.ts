import { Mistake } from "@lightcone/simulation";
import { checkedOptions, eachItem } from "@lightcone/simulation/parts";
import { isShape, isSketch, type Layout, type Sketch } from "../data.ts";

const phoneWidth = 340;

const layoutRules = {
  width: "any",
  height: "any",
  shapes: "list",
  spots: eachItem({ name: "text", x: "any", y: "any", width: "any", height: "any" }),
} as const;

/**
 * A drawing of your own for a drill, made of lines, circles, boxes and texts.
 *
 * @example
 * sketch({
 *   description: "Node A is alone.",
 *   wide: {
 *     width: 120,
 *     height: 60,
 *     shapes: [
 *       { kind: "circle", x: 60, y: 30, radius: 20, tone: 0 },
 *       { kind: "text", x: 60, y: 30, text: "A" },
 *     ],
 *   },
 * });
 */
export function sketch(parts: Omit<Sketch, "format">): Sketch {
  checkedOptions("sketch", parts, { description: "text", wide: layoutRules, narrow: layoutRules });
  const { description, wide, narrow = wide } = parts;
  if (!description)
    throw new Mistake("The sketch has no description: say what it shows, for readers who cannot see it.");
  const broken = [wide, narrow].flatMap((layout) => layout?.shapes ?? []).find((shape) => !isShape(shape));
  if (broken !== undefined)
    throw new Mistake(
      `The shape ${JSON.stringify(broken)} cannot be drawn: give a line, circle, box or text with finite numbers.`,
    );
  const made = { format: "lightcone-sketch", ...parts };
  if (!isSketch(made))
    throw new Mistake(
      "The sketch has a broken layout: give { width, height, shapes }, and spots as { name, x, y, width, height }.",
    );
  if (narrow.width > phoneWidth)
    throw new Mistake(
      `The sketch is ${narrow.width} pixels wide on a phone: give a layout \`narrow\` of at most ${phoneWidth}.`,
    );
  if (spotNames(wide) !== spotNames(narrow))
    throw new Mistake("The layouts of the sketch have different spots: give both the same names.");
  return made;
}

const spotNames = ({ spots = [] }: Layout) => JSON.stringify(spots.map(({ name }) => name).sort());
