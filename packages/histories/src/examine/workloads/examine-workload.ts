import { groupDigits } from "@lightcone/base";
import { reportsComparison, reportsMissing } from "../../history/meaning.ts";
import type { RecordReading } from "../../history/read-history.ts";
import { isCutOffNote } from "../../history/syntax/entries.ts";
import { brief } from "../../specifications/specification.ts";
import { defaultLevel, type ExamineOptions, isTransactional, type WorkloadName } from "../options.ts";
import type { CheckedReport, Report, Source } from "../report.ts";
import { cutOff, noFindings, noOperations } from "../task.ts";
import { reasonOf, verdictOf } from "../words.ts";
import { type Check, checkOf, reported, type WorkloadChecks, worstOf } from "./check.ts";
import { requireFittingHistory } from "./fit.ts";
import { checkAvailability, checkProgress, stallNotes } from "./progress.ts";
import { cited, isOk, type Request, withFinals, withoutLastUpdates } from "./requests.ts";
import { checkOrigins, readOfWrite } from "./visibility.ts";
import { type Workload, workloads } from "./workloads.ts";

type Reading = RecordReading<readonly Request[]>;

/** Checks a history by the promises of a workload of Maelstrom. `examineAs` examines the same file with other options. */
export function examineWorkload(
  name: WorkloadName,
  reading: Reading,
  options: ExamineOptions,
  examineAs: (options: ExamineOptions) => Report,
): Report {
  const workload = workloads[name];
  const { model, update } = workload;
  const isCut = reading.notes.some(isCutOffNote);
  // With a crash, Maelstrom only replaces one of its own clients.
  const sent = reading.content.filter(({ f }) => f !== "crash");
  requireFittingHistory(name, reading.format, sent);
  const requests = update === undefined || isCut ? sent : withFinals(sent, update);
  const plain: CheckedReport = {
    ...noFindings(model, model === "set" || model === "counter" ? "eventual" : "workload"),
    kind: "checked",
    file: options.file,
    source: sourceOf(reading, requests),
    isPartial: false,
  };
  if (requests.length === 0) return { ...plain, outcome: "empty", why: noOperations };

  const replies = checkReplies(workload, requests);
  const canCheck = replies.outcome === "valid" && requests.some(isOk);
  const reports: CheckedReport[] = [];
  for (const report of canCheck ? consistencyOptions(workload, options).map(examineAs) : []) {
    if (report.kind !== "checked") return report;
    reports.push(report);
  }
  const observed = withoutLastUpdates(requests, update);
  const own: WorkloadChecks = canCheck ? workload.check(observed) : { checks: [] };
  const succeeded = name === "lin-kv" && options.failMeans !== "not" ? isAnswered : isOk;
  const hasFaults = reading.skipped > 0; // the reader skips the actions of the nemesis
  // An echo needs no other node, so only a fault excuses a missing one.
  const availability = options.availability ?? (name === "echo" && !hasFaults ? 1 : undefined);
  // An initial value may equal a later write.
  const origins =
    canCheck && isTransactional(model) && options.initial === undefined ? checkOrigins(observed) : null;
  const needed = workload.needed?.(requests) ?? Object.keys(workload.requests);
  const checks: Check[] = [
    ...(replies.outcome === "valid" ? [] : [replies]),
    ...reports.map((report) => unlessBlind(asCheck(report, requests), own)),
    ...(origins?.outcome === "invalid" ? [origins] : []),
    ...own.checks,
    isCut ? checkOf("progress", [], "", cutOff.why) : checkProgress(observed, needed, succeeded, hasFaults),
    ...(availability === undefined || isCut ? [] : [checkAvailability(requests, availability, succeeded)]),
  ];
  const worst = worstOf(checks);
  const hasFailed = worst?.outcome === "invalid";
  const lines = [...new Set(worst?.lines)].sort((a, b) => a - b);
  const shown = worstOf(reports) ?? reports[0] ?? plain;
  return {
    ...shown,
    source: plain.source,
    outcome: worst?.outcome ?? "valid",
    why: worst === undefined ? null : reported(worst, hasFailed).text,
    workload: {
      name,
      requests: requests.length,
      succeeded: requests.filter(succeeded).length,
      line: lines.at(-1) ?? null,
      ...(lines.length > 1 && { lines }),
      checks: checks.map((check) => reported(check, hasFailed)),
      ...(own.stableLatencyMs && { stableLatencyMs: own.stableLatencyMs }),
    },
    notes: [
      ...latencyNotes(own),
      ...stallNotes(requests, succeeded),
      ...optionNotes(shown, options),
      ...reading.notes.map(({ text }) => text),
    ],
  };
}

/** In `lin-kv`, two errors are answers, and the check of linearizability holds the program to them. */
const isAnswered = (request: Request): boolean =>
  isOk(request) ||
  (request.f === "read" && reportsMissing(request)) ||
  (request.f === "cas" && request.type === "fail" && reportsComparison(request));

function checkReplies(workload: Workload, requests: readonly Request[]): Check {
  const malformed = requests.filter(isOk).flatMap((request) => {
    const [expected, fits] = workload.requests[request.f]!.result ?? [];
    return fits?.(request.result, request.argument) === false
      ? [cited`${request} returned ${brief(request.result)}, but must return ${expected!}.`]
      : [];
  });
  return checkOf("replies", malformed, "Every reply has the right form.");
}

const levelsIn = ({ consistencyModels = [], level }: ExamineOptions) => [
  ...new Set([...consistencyModels, ...(level === undefined ? [] : [level])]),
];

/** The options for each check of linearizability or isolation. They leave nothing to guess: every key begins empty by default. */
function consistencyOptions({ model }: Workload, options: ExamineOptions): ExamineOptions[] {
  const {
    workload: _name,
    availability: _share,
    consistencyModels: _levels,
    initial = null,
    ...rest
  } = options;
  const known = { nilMeans: "nothing", ...rest } as const;
  if (model === "cas-register")
    return [{ failMeans: "happened", ...known, model, initial, independent: true }];
  if (!isTransactional(model)) return [];
  const levels = levelsIn(options);
  return (levels.length === 0 ? [defaultLevel] : levels).map((level) => ({
    failMeans: "not",
    allowsInternalAnomalies: true,
    ...known,
    model,
    level,
    initial: model === "rw-register" ? initial : [],
  }));
}

const blockingIn = ({ linearizability }: CheckedReport) =>
  linearizability?.kind === "illegal" ? linearizability.evidence.blocking : null;

function asCheck(report: CheckedReport, requests: readonly Request[]): Check {
  const { property: name, outcome, why } = report;
  if (outcome === "empty") return checkOf(name, [], "", blindReads);
  if (outcome === "unknown") return { name, outcome, text: why! };
  const verdict = `The history ${name.endsWith("izable") ? "is " : ""}${verdictOf(report)}`;
  const blocking = blockingIn(report);
  const culprit = requests.find(
    ({ client, invoked }) => client === blocking?.client && invoked === blocking.invoked,
  );
  const place = culprit === undefined ? "" : cited` The request is ${culprit}.`;
  if (outcome === "valid") return { name, outcome, text: verdict };
  return { name, outcome, ...cited`${verdict} ${reasonOf(report) ?? ""}${place}` };
}

const blindReads = {
  situation: readOfWrite,
  fact: "The reads show too little, so almost any program would pass.",
};

/** Every history is consistent if no read has seen a write. */
function unlessBlind(check: Check, { checks }: WorkloadChecks): Check {
  const isBlind = checks.some(({ untested }) => untested?.includes(readOfWrite));
  return check.outcome === "valid" && isBlind ? checkOf(check.name, [], "", blindReads) : check;
}

const latencyNotes = ({ stableLatencyMs: latency }: WorkloadChecks): string[] =>
  latency === undefined
    ? []
    : [
        `The time until every read returned a value (its stable latency) had a median of ${groupDigits(latency.median)} ms and a maximum of ${groupDigits(latency.max)} ms.`,
      ];

function optionNotes(report: CheckedReport, options: ExamineOptions): string[] {
  const hasLevels = levelsIn(options).length > 0;
  const { model, outcome } = report;
  const blocking = blockingIn(report);
  return [
    hasLevels &&
      !isTransactional(model) &&
      "The consistency models have no effect, because this workload has no transactions.",
    !hasLevels &&
      isTransactional(model) &&
      outcome === "invalid" &&
      "Strict serializability is the default. If the program promises less, add --consistency-models.",
    model === "rw-register" &&
      (report.transactions?.anomalies ?? []).some(
        ({ kind, value }) => kind === "unwritten-value" && value === 0,
      ) &&
      "In this workload, a key that was never written must read as null, not as 0.",
    outcome === "valid" &&
      (report.transactions?.anomalies ?? []).some(({ kind }) => kind === "internal") &&
      "A read contradicts an earlier step of its own transaction. As in Maelstrom, read uncommitted and read committed allow that.",
    (blocking?.result === false || blocking?.result === null) &&
      options.failMeans === undefined &&
      'The error "key does not exist" counts as a read of null, also for a cas, and "precondition failed" as a cas that returned false. Maelstrom ignores both, and so does check-history with --fail-means not.',
  ].filter((note) => note !== false);
}

function sourceOf({ format, skipped }: Reading, requests: readonly Request[]): Source {
  const count = (type: Request["type"]) => requests.filter((request) => request.type === type).length;
  return {
    format,
    failMeans: null,
    skipped,
    operations: requests.length - count("fail"),
    indeterminate: count("info"),
    failed: count("fail"),
    clients: new Set(requests.map(({ client }) => client)).size,
  };
}
