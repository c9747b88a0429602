import { brief } from "../words/visible.ts";
import type { ForkEdit } from "./edits.ts";
import type { Weakening } from "./fork.ts";

/** An expression that repeats a run with more faults. */
export type FaultCode = {
  /** The module that it needs, and the names from there. */
  readonly module: string;
  readonly imports: readonly string[];
  /** Writes the expression, given the name of the original run and the local name of each import. */
  write(run: string, local?: (imported: string) => string): string;
};

/** A function of the simulation, and its arguments as code. */
type Call = readonly [name: string, ...values: string[]];

/**
 * The code that gives a changed run. Edits may come from a stranger's link, so their values become literals and their
 * words become comments of one line. Null if an edit is not one of `onMessage` or `onNode`.
 */
export function faultCode(edits: readonly ForkEdit[], weakening: Weakening): FaultCode | null {
  const faults: { readonly call: Call; readonly words: string }[] = [];
  for (const edit of inForce(edits)) {
    const call = callOf(edit);
    if (call === null) return null;
    faults.push({ call, words: brief(edit.words, 100) });
  }
  const failures = weakening.failures && failuresCall(weakening.failures);
  if (failures === undefined) return null;
  const calls = [...faults.map(({ call }) => call), ...(failures === null ? [] : [failures])];
  return {
    module: "lightcone/simulation",
    imports: [...new Set(["replay", ...calls.map(([name]) => name)])].sort(),
    write(run, local = (name) => name) {
      const code = ([name, ...values]: Call) => `${local(name)}(${values.join(", ")})`;
      return [
        `${local("replay")}(${run}, {`,
        ...modelLines(`${run}.options.model`, failures && code(failures), weakening),
        "  faults: [",
        `    ...${run}.options.faults,`,
        ...faults.flatMap(({ call, words }) => [`    // ${words}`, `    ${code(call)},`]),
        "  ],",
        "})",
      ].join("\n");
    },
  };
}

/** A later fault on a message replaces an earlier one. */
function inForce(edits: readonly ForkEdit[]): ForkEdit[] {
  const keys = edits.map(({ edit }, place) =>
    "nth" in edit ? JSON.stringify([edit.from, edit.to, edit.nth]) : place,
  );
  return edits.filter((_, place) => keys.lastIndexOf(keys[place]!) === place);
}

function callOf({ edit }: ForkEdit): Call | null {
  const forMs = "forMs" in edit ? { forMs: edit.forMs } : {};
  if (edit.kind === "drop" || edit.kind === "duplicate" || edit.kind === "delay")
    return [edit.kind, literal(edit.from), literal(edit.to), fields({ nth: edit.nth, ...forMs })];
  if (!("on" in edit && "afterEvents" in edit.on)) return null;
  const when = fields({ afterEvents: edit.on.afterEvents, ...forMs });
  if (edit.kind === "crash" || edit.kind === "restart" || edit.kind === "pause")
    return [edit.kind, literal(edit.node), when];
  return edit.kind === "partition" && "isolate" in edit.cut
    ? ["isolate", literal(edit.cut.isolate), when]
    : null;
}

const kindsOfFailures = ["crashRecovery", "omission", "authenticatedByzantine", "byzantine"];

function failuresCall(failures: NonNullable<Weakening["failures"]>): Call | undefined {
  const of = failures.kind === "omission" ? { of: failures.of } : {};
  return kindsOfFailures.includes(failures.kind)
    ? [failures.kind, fields({ f: failures.f, ...of })]
    : undefined;
}

function modelLines(model: string, failures: string | null, { loss, duplication }: Weakening): string[] {
  const links = [
    ...(loss ? ["      loss: 0, // messages can be lost, but none at random"] : []),
    ...(duplication ? ["      duplication: 0, // messages can arrive twice, but none at random"] : []),
  ];
  const changes = [
    ...(failures === null ? [] : [`    failures: ${failures}, // any node can fail`]),
    ...(links.length === 0 ? [] : ["    links: {", `      ...${model}.links,`, ...links, "    },"]),
  ];
  return changes.length === 0 ? [] : ["  model: {", `    ...${model},`, ...changes, "  },"];
}

const literal = (value: unknown): string => JSON.stringify(value);

const fields = (values: Readonly<Record<string, unknown>>): string =>
  `{ ${Object.entries(values)
    .map(([key, value]) => `${key}: ${literal(value)}`)
    .join(", ")} }`;
