/** Drills: questions that are made from a seed, and that readers answer without code. */
export type { DrillCase } from "./case.ts";
export type { DrillAnswer, DrillVariant, DrillVerdict, Shape, Sketch, Spot } from "./data.ts";
export { defineDrill, type Drill } from "./define-drill.ts";
export { type Explanation, type Field, field } from "./fields.ts";
export { listed } from "./listed.ts";
export type { DrillRandom } from "./random.ts";
export { eventSketch } from "./sketches/events.ts";
export { exchangeSketch } from "./sketches/exchange.ts";
export { historySketch } from "./sketches/history.ts";
export { labeledBox, lineBetween } from "./sketches/shapes.ts";
export { logSketch } from "./sketches/logs.ts";
export { networkSketch } from "./sketches/network.ts";
export { ringSketch } from "./sketches/ring.ts";
export { sketch } from "./sketches/sketch.ts";
