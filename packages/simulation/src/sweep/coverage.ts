/** What runs have tested. A property that nothing put to the test is never violated, so every verdict comes with this. */
import { defaultMaxEvents } from "../engine/options.ts";
import { type Fault, isMessageFault, kindOfFault, type StruckFault } from "../faults/fault.ts";
import { nameOf } from "../faults/legality.ts";
import type { Run } from "../runs/run.ts";
import type { Value } from "../trace/execution.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { isRecord } from "../values/is-record.ts";
import { joined, type Named } from "./named.ts";
import { mergeServiceCoverage, type ServiceCoverage } from "./facts-and-errors.ts";

/** What some runs have tested. A count of 0 marks something that was due, and that happened in none of them. */
export type Coverage = {
  /** For each kind of fault that struck, such as "crash" or "drop": the number of runs. */
  readonly faults: Named<number>;
  /** For each fault that the options ask for, by a description: the number of runs in which it struck. */
  readonly plannedFaults: Named<number>;
  /** For each kind of operation that the clients invoked, such as "write": the number of successes. */
  readonly operations: Named<number>;
  /** For each kind of operation: the number of invocations that did not succeed although no planned fault was in effect. */
  readonly expectedOperations: Named<number>;
  /** For each `eventually` property: the number of runs in which it held, or missed its deadline. */
  readonly decided: Named<number>;
  /** The facts and errors of async services. */
  readonly services?: ServiceCoverage;
};

export const emptyCoverage: Coverage = {
  faults: {},
  plannedFaults: {},
  operations: {},
  expectedOperations: {},
  decided: {},
};

export const isEmpty = (coverage: Coverage): boolean =>
  Object.values(coverage).every((counts) => Object.keys(counts).length === 0);

const sum = (a: number, b: number) => a + b;

export const mergeCoverage = (a = emptyCoverage, b = emptyCoverage): Coverage => ({
  faults: joined(a.faults, b.faults, sum),
  plannedFaults: joined(a.plannedFaults, b.plannedFaults, sum),
  operations: joined(a.operations, b.operations, sum),
  expectedOperations: joined(a.expectedOperations, b.expectedOperations, sum),
  decided: joined(a.decided, b.decided, sum),
  ...((a.services ?? b.services) && { services: mergeServiceCoverage(a.services, b.services) }),
});

/** The faults that a test asks for: those that all its runs have, and those of one seed. */
export type FaultPlan = {
  readonly common?: readonly Fault[];
  readonly varying?: readonly Fault[];
  /** A crash may destroy something for good, so that the service is right to stop even after a restart. */
  readonly mayNotRecover?: boolean;
};

/** What one run has tested. A caller may leave operations out of the `history` if the service may refuse them. */
export function coverageOf(run: Run, plan: FaultPlan, history = run.history): Coverage {
  const names = namesOf(plan);
  const planned = new Map([...names.values()].map((name) => [name, 0]));
  const struck = run.struckFaults.filter(({ fault }) => fault !== null && names.has(fault));
  for (const { fault } of struck) planned.set(names.get(fault!)!, 1);
  const unexcused = unsuccessfulOutside(periodOf(struck, plan), history, run);
  const deadlines = Object.keys(run.protocol.eventually ?? {});
  return {
    faults: Object.fromEntries(run.struckFaults.map(({ kind }) => [kind, 1])),
    plannedFaults: Object.fromEntries(planned),
    operations: countsOf(run.history, ({ kind }) => kind === "ok"),
    expectedOperations: countsOf(unexcused, () => true),
    decided: Object.fromEntries(deadlines.map((name) => [name, run.undecided.includes(name) ? 0 : 1])),
    ...(run.services && { services: run.services }),
  };
}

/** Whether the default limit of events has ended the run, although its author asked for a longer time. */
export const isCutOff = ({ endedBy, options }: Run): boolean =>
  endedBy === "events" && options.maxEvents === defaultMaxEvents;

/** Describes each fault. Faults with the same description stand in for each other: it is enough if one of them strikes. */
function namesOf({ common = [], varying = [] }: FaultPlan): Map<Fault, string> {
  const names = new Map<Fault, string>();
  for (const fault of varying) names.set(fault, `the planned ${kindOfFault(fault)}${conditionOf(fault)}`);
  for (const [place, fault] of common.entries()) names.set(fault, nameOfCommon(fault, place));
  return names;
}

function nameOfCommon(fault: Fault, place: number): string {
  // A list may cover more messages than a protocol sends, and may restart every node because any of them may be down.
  if (isMessageFault(fault)) return `the ${fault.kind} of a message from ${fault.from} to ${fault.to}`;
  return fault.kind === "restart" ? "the planned restart" : `${nameOf(fault)} (faults[${place}])`;
}

const conditionOf = (fault: Fault): string =>
  "on" in fault && "when" in fault.on ? " with a condition" : "";

/** Times in microseconds. */
type Period = { readonly from: number; readonly until: number };

/** The time from the first of these faults to the end of the last one. It never ends if a node or a link stays down. */
function periodOf(struck: readonly StruckFault[], { mayNotRecover }: FaultPlan): Period {
  const count = (kind: StruckFault["kind"]) => struck.filter((each) => each.kind === kind).length;
  const healedAt = struck.findLast(({ kind }) => kind === "heal")?.at ?? -1;
  const endOf = ({ kind, fault, at }: StruckFault) => {
    const forMs = "forMs" in fault! ? fault.forMs : 0;
    return forMs !== null ? at + 1000 * forMs : kind === "partition" && healedAt >= at ? healedAt : Infinity;
  };
  const lastEnd = struck.reduce((latest, each) => Math.max(latest, endOf(each)), 0);
  const staysDown = count("crash") > (mayNotRecover ? 0 : count("restart"));
  return { from: struck[0]?.at ?? Infinity, until: staysDown ? Infinity : lastEnd };
}

/** The time in microseconds that a service gets to answer, or to recover. */
const patience = 1_000_000;

/** The invocations that had failed or waited too long before the period, or were still without success well after it. */
function unsuccessfulOutside(
  { from, until }: Period,
  history: readonly HistoryEvent[],
  run: Run,
): HistoryEvent[] {
  const unsuccessful = new Map<string, HistoryEvent>();
  const endedAt = new Map<string, number>();
  for (const event of history) {
    const { kind, id, at } = event;
    if (kind === "invoke") unsuccessful.set(id, event);
    else if (kind === "ok") unsuccessful.delete(id);
    else endedAt.set(id, at);
  }
  const runEnd = run.endedBy === "quiescence" ? Infinity : run.metrics.endedAt;
  return [...unsuccessful.values()].filter(({ id, at }) => {
    const end = endedAt.get(id);
    return Math.min(end ?? Infinity, at + patience) < from || (end ?? runEnd) > until + patience;
  });
}

/** For each kind of operation in the events, the number of those that count. */
function countsOf(events: readonly HistoryEvent[], counts: (event: HistoryEvent) => boolean): Named<number> {
  const totals = new Map<string, number>();
  for (const event of events) {
    const kind = kindOfOperation(event.operation);
    totals.set(kind, (totals.get(kind) ?? 0) + (counts(event) ? 1 : 0));
  }
  return Object.fromEntries(totals);
}

const namingFields = ["f", "type", "op", "kind"];

/** "write" for `{ f: "write", value: 1 }`, `{ type: "write" }`, `["write", 1]` and `"write 1"`; "PUT /users" for a request to `/users/7`; otherwise "operation". */
export function kindOfOperation(operation: Value): string {
  if (Array.isArray(operation)) return kindOfOperation(operation[0] as Value);
  if (typeof operation === "string") return /^\p{L}[\p{L}_-]*(?=$|[ (])/u.exec(operation)?.[0] ?? "operation";
  if (!isRecord(operation)) return "operation";
  for (const field of namingFields) if (typeof operation[field] === "string") return operation[field];
  const { method = "GET", path } = operation;
  return typeof path === "string" && typeof method === "string" ? `${method} ${routeOf(path)}` : "operation";
}

/** A later part of a path is an id if it has a digit, unless it is a version such as "v2". Ids at the end are left out. */
function routeOf(path: string): string {
  const parts = path.replace(/[?#].*/s, "").split("/");
  const named = parts.map((part, place) =>
    place > 1 && /\d/.test(part) && !/^v\d+$/.test(part) ? ":id" : part,
  );
  while (named.length > 2 && [":id", ""].includes(named.at(-1)!)) named.pop();
  return named.join("/");
}
