import { join, sep } from "node:path";
import { consoleDeclaration, webGlobalTypes } from "@lightcone/mdx/web-globals";
import { site } from "../folders.ts";

/** The name under which TypeScript reads `provided`. No such file exists. */
export const providedFile = join(site, "provided.d.ts").split(sep).join("/");

/** The globals that the runtime gives to cells, besides the language and their imports. */
export const provided = `/** Every cell can use these names without an import. A cell also shows the value of its last expression. */

/**
 * Shows a value under the cell, with a caption. These values become pictures; all others are printed.
 *
 * - A run becomes a diagram of its messages, which you can explore and break.
 * - The history of a run's clients, or \`{ history, verdict }\`, becomes a timeline of operations.
 * - The results of \`sweep\`, \`explore\` and \`judge\` become summaries.
 * - \`{ columns, rows }\` becomes a table, if it has at most 100 rows of texts and numbers. An entry that begins with a
 *   verdict, such as "holds", gets its color. \`{ text, turns: { quorum: "all" } }\` is a button that sets inputs.
 * - \`{ chart, x, y, points }\` becomes a chart of the kind \`"line"\`, \`"points"\` or \`"bars"\`.
 *
 * A chart's axes \`x\` and \`y\` are labels, or \`{ label, unit, scale }\` with the scale \`"linear"\` or \`"log"\`. With \`upTo: 2000\`,
 * the y axis reaches at least that value, so it stands still while a slider moves the points.
 *
 * \`points\` is a list of pairs \`[x, y]\`, where x is a number or a name. For up to six series, write
 * \`series: [{ name, points }]\` instead. A line connects its points in the order of x, and names keep the order of their
 * first use. A y that is null, NaN or infinite leaves a gap, as does a value of 0 or less on a logarithmic axis. A chart can
 * have 100,000 points, 500 bars and 100 names. A crowded chart is drawn with fewer points, but a line keeps its peaks.
 *
 * @example
 * const greeting = simulate(ping(), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 300 },
 * });
 * show(greeting, "A asks B twice");
 * show({ columns: ["sent", "lost"], rows: [[greeting.metrics.sent, greeting.metrics.lost]] }, "Messages");
 *
 * @example
 * show({
 *   chart: "line",
 *   x: { label: "Nodes" },
 *   y: { label: "Messages if every node writes to all others" },
 *   points: [2, 3, 5, 7, 9].map((nodes) => [nodes, nodes * (nodes - 1)]),
 * });
 */
declare function show(value: unknown, caption?: string): void;

/**
 * Prints values under the running cell. A line from a handler has its node and its time, and selects its event.
 *
 * @example
 * for (const nodes of [3, 4, 5]) console.log(nodes, "nodes have a majority of", Math.floor(nodes / 2) + 1);
 */
${consoleDeclaration}
${webGlobalTypes}
/** The parts of an address. A graded answer cannot use it. */
declare class URL {
  constructor(address: string | URL, base?: string | URL);
  static canParse(address: string, base?: string): boolean;
  readonly origin: string;
  readonly searchParams: URLSearchParams;
  href: string; protocol: string; username: string; password: string; host: string;
  hostname: string; port: string; pathname: string; search: string; hash: string;
}

/** The query of an address. A graded answer cannot use it. */
declare class URLSearchParams {
  constructor(query?: string | Record<string, string> | Iterable<readonly string[]>);
  readonly size: number;
  get(name: string): string | null;
  getAll(name: string): string[];
  has(name: string): boolean;
  set(name: string, value: string): void;
  append(name: string, value: string): void;
  delete(name: string): void;
  sort(): void;
  forEach(visit: (value: string, name: string) => void): void;
  keys(): IterableIterator<string>;
  values(): IterableIterator<string>;
  entries(): IterableIterator<[string, string]>;
  [Symbol.iterator](): IterableIterator<[string, string]>;
}

/** Encodes text as Base64. A graded answer cannot use it. */
declare function btoa(text: string): string;

/** Decodes Base64. A graded answer cannot use it. */
declare function atob(base64: string): string;
`;
