/** Collects the lines that handlers print. Runs do not store them: the one run that is shown is repeated instead. */
import { counted } from "@lightcone/base";
import {
  isRunning,
  listenToPrints,
  type PrintLevel,
  printLevels,
  type PrintListener,
  type PrintPlace,
  reportPrint,
} from "../engine/printing.ts";
import { textOfError } from "../engine/exception.ts";
import { replay } from "./replay.ts";
import type { Run } from "./run.ts";
import { shortenPrint } from "./shorten-print.ts";

/** A printed line, with its event if it has one. */
export type Print = { readonly level: PrintLevel; readonly text: string } & Partial<PrintPlace>;

/** Printed lines in order, and the number of lines that were left out. */
export type Prints = { readonly lines: readonly Print[]; readonly omitted: number };

const mostLines = 200;

/**
 * The prints of a run that was simulated in a cell or in `capturePrints`. If there are more than 200, it returns the
 * last ones up to the first violation, or else up to the end.
 */
export function printsOf(run: Run): Prints {
  const total = run.printCount;
  if (total === 0) return { lines: [], omitted: 0 };
  const repeat = (listener: PrintListener) => capture(listener, () => replay(run, { onException: "stop" }));
  const focus = run.violations[0]?.event ?? Infinity;
  // Counting first is much cheaper than turning the values of every line into text.
  let upToFocus = 0;
  if (total > mostLines) {
    let seen = 0;
    repeat((_level, _text, place) => {
      seen++;
      if (place !== null && place.event <= focus) upToFocus = seen;
    });
  }
  let toSkip = upToFocus - mostLines;
  const lines: Print[] = [];
  repeat((level, text, place) => {
    if (toSkip-- <= 0 && lines.length < mostLines)
      lines.push({ level, text: shortenPrint(text()), ...place });
  });
  return { lines, omitted: Math.max(0, total - lines.length) };
}

/** The captured lines that the host's console, such as a terminal, still prints. A cell's console prints none. */
export type Echo = "none" | "outside runs" | "all";

/** Captures the console while `work` runs, and returns the first 200 lines that were printed outside of runs. */
export function capturePrints<Value>(
  work: () => Value,
  echo: Echo = "none",
): { readonly value: Value; readonly prints: Prints } {
  const lines: Print[] = [];
  let omitted = 0;
  const value = capture(
    (level, text, place) => {
      if (place !== null) return;
      if (lines.length < mostLines) lines.push({ level, text: shortenPrint(text()) });
      else omitted++;
    },
    work,
    echo,
  );
  return { value, prints: { lines, omitted } };
}

/** Prints as text for a terminal, each with its virtual time and its node. */
export function describePrints({ lines, omitted }: Prints): string {
  const rows = lines.map(({ level, text, node, timeMs }) => {
    const place = timeMs === undefined ? "" : `${timeMs.toFixed(3).padStart(9)} ms  ${node}  `;
    return `${place}${level === "warn" || level === "error" ? `${level}: ` : ""}${text}`;
  });
  if (omitted > 0) rows.push(`(${counted(omitted, "more line")})`);
  return rows.join("\n");
}

type Method = (...values: unknown[]) => void;

/** For each replaced method, the part of it that prints. A nested capture calls this, so that no line is reported twice. */
const echoes = new WeakMap<Method, Method>();

/** The console of a cell reports its prints itself. The host's console, if there is one, is made to do so meanwhile. */
function capture<Value>(listener: PrintListener, work: () => Value, echo: Echo = "none"): Value {
  const { console = {} } = globalThis as unknown as { console?: Record<string, Method> };
  const originals = ([...printLevels, "debug"] as const).map((method) => [method, console[method]] as const);
  for (const [method, original] of originals) {
    const print: Method = (...values) => {
      if (original && (echo === "all" || (echo === "outside runs" && !isRunning())))
        (echoes.get(original) ?? original).apply(console, values);
    };
    const replaced: Method = (...values) => {
      reportPrint(method === "debug" ? "log" : method, () => values.map(textOf).join(" "));
      print(...values);
    };
    echoes.set(replaced, print);
    Reflect.set(console, method, replaced);
  }
  try {
    return listenToPrints(listener, work);
  } finally {
    for (const [method, original] of originals) Reflect.set(console, method, original);
  }
}

function textOf(value: unknown): string {
  if (typeof value !== "object" || value instanceof Error) return textOfError(value);
  try {
    return JSON.stringify(value, (_, part: unknown) => {
      if (part instanceof Set || part instanceof Map) return [...(part as Iterable<unknown>)];
      // JSON would hide the values that a search for a bug is most often about.
      return part === undefined || typeof part === "bigint" || Number.isNaN(part)
        ? `<${textOfError(part)}>`
        : part;
    });
  } catch {
    return textOfError(value);
  }
}
