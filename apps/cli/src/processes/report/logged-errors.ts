/** Finds tracebacks in the logs. A program often survives an exception in one thread, and then fails in another way. */
import type { ProcessTrace } from "@lightcone/diagrams/reports";
import { quoted } from "../cluster/wire.ts";

/** An error as the first of `nodes` logged it. Those of the others differ only in their numbers. */
export type LoggedError = { readonly nodes: readonly string[]; readonly lines: readonly string[] };

/** `marker` identifies an error, and `body` matches the lines after it. `before` and `after` count its other lines. */
type Format = {
  readonly marker: RegExp;
  readonly body: RegExp;
  readonly before: number;
  readonly after: number;
};

const indented = /^\s/;

const formats: readonly Format[] = [
  // Python
  { marker: /Traceback \(most recent call last\):$/, body: indented, before: 0, after: 1 },
  // Go
  {
    marker: /(^|\s)(panic|fatal error): |^goroutine \d+ \[running\]:/,
    body: /^(\s|goroutine |\[signal |created by |\S+\(.*\)$)/,
    before: 0,
    after: 0,
  },
  // Rust
  { marker: /^thread '.*panicked at .*:$/, body: indented, before: 0, after: 1 },
  // JavaScript, the JVM and .NET name the error above its first frame.
  { marker: /^\s+at \S.*(\)|:\d+|:line \d+)( \{)?$/, body: /^(\s|Caused by: )/, before: 1, after: 0 },
  // Ruby
  { marker: /:\d+:in [`'].*\([A-Z][\w:]*\)$/, body: indented, before: 0, after: 0 },
  // Elixir, PHP, C++, older Rust, sanitizers and shells
  {
    marker:
      /^\*\* \(\S+\) |Fatal error: |^terminate called |^thread '.*panicked at |Sanitizer: |Segmentation fault/,
    body: /^(\s|#\d+ |Stack trace:)/,
    before: 0,
    after: 0,
  },
];

const most = { errors: 3, lines: 14, names: 5, searchedLength: 1000 };

function firstErrorIn(log: readonly string[]): readonly string[] | null {
  for (const [index, line] of log.entries()) {
    const format = formats.find(({ marker }) => marker.test(line));
    if (format === undefined) continue;
    let end = index + 1;
    while (end < log.length && format.body.test(log[end]!)) end++;
    const lines = log.slice(Math.max(0, index - format.before), end + format.after);
    const half = most.lines / 2;
    return lines.length > most.lines + 1 ? [...lines.slice(0, half), "…", ...lines.slice(-half)] : lines;
  }
  return null;
}

/** The first error in each log. */
export function loggedErrors(nodes: ProcessTrace["nodes"]): LoggedError[] {
  const errors = new Map<string, { nodes: string[]; lines: readonly string[] }>();
  for (const { name, log } of nodes) {
    const lines = firstErrorIn(log.map(({ text }) => text.slice(0, most.searchedLength)));
    if (lines === null) continue;
    const pattern = lines.join("\n").replace(/0x[\da-f]+|\d+/g, "0");
    if (!errors.has(pattern)) errors.set(pattern, { nodes: [], lines });
    errors.get(pattern)!.nodes.push(name);
  }
  return [...errors.values()];
}

/** A line of a log in the report. */
export const quotedLine = (text: string): string => `  ${quoted(text.replaceAll("\t", "  "))}`;

export function errorLines(errors: readonly LoggedError[]): string[] {
  const others = errors.slice(most.errors).flatMap(({ nodes }) => nodes);
  return [
    ...errors.slice(0, most.errors).flatMap(({ nodes, lines }) => {
      const same = nodes.length > 1 ? ` (also at ${namesOf(nodes.slice(1))})` : "";
      return [`The log of ${nodes[0]} has an error${same}:`, ...lines.map(quotedLine)];
    }),
    ...(others.length === 0 ? [] : [`More errors are in the logs of ${namesOf(others)}.`]),
  ];
}

const namesOf = (names: readonly string[]): string =>
  names.slice(0, most.names).join(", ") +
  (names.length > most.names ? ` and ${names.length - most.names} more` : "");
