/** Times what a reader sees on the built site, from a key or a click to the painted result. */
import type { Part } from "../part.ts";
import { compareSites } from "./compare-sites.ts";
import { desktop, phone } from "./devices.ts";
import { caseOf } from "./reader.ts";
import { visits } from "./visits.ts";

const cases = Object.entries({ desktop, phone }).flatMap(([name, device]) =>
  Object.entries(visits).map(([title, visit]) => caseOf(`${name}: ${title}`, device, visit)),
);

export const waits: Part = (context) => compareSites("wait in ms", cases, context);
