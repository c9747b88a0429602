/** Answers questions of the page about a run that a cell has shown: how would it continue after an edit, or with other seeds? `@lightcone/diagrams` defines the formats. */
import {
  compare,
  crashRecovery,
  type Edit,
  fork,
  type Meter,
  Mistake,
  Run,
  type SystemModel,
} from "@lightcone/simulation";
import { continued, type Prefix, violates } from "@lightcone/simulation/continuation";
import { type OpenQuestion, type RunAddress, untilException } from "@lightcone/simulation/parts";
import { findRun, type FoundRun, type Shrink } from "./find-run.ts";
import { findFailure, openRun } from "./open-run.ts";
import { present, presentRun } from "./present.ts";
import { type Describer, collectOutput } from "./run-events.ts";

/** The assumptions of the model that the reader can drop, to see why they matter. */
const assumptions = ["nodes stay up", "messages arrive", "messages arrive once"] as const;
type Assumption = (typeof assumptions)[number];

/** Each edit changes the run that results from the edits before it, and takes effect after the event `at`. */
type Changes = {
  readonly edits: readonly { readonly at: number; readonly edit: Edit }[];
  readonly without: readonly Assumption[];
};

/** `fork` asks for the changed run. `seeds` asks how many seeds violate a property after a prefix of the changed run. */
type Question = Changes & About & ({ readonly kind: "fork" } | SeedsQuestion);
type SeedsQuestion = Prefix & { readonly kind: "seeds"; readonly property: string };

/** The run behind the value, and `skipped` of the picture that asks. */
type About = { readonly of?: RunAddress; readonly skipped?: number };

type Answer = { readonly type: string; readonly data: unknown };

/** Answers a question about a shown run, or about a run behind a shown result. Null for other values and other questions. */
export function answerQuestion(
  value: unknown,
  question: unknown,
  meter: Meter,
  shrink?: Shrink,
  describer?: Describer,
): Answer | null {
  if (!isOpenQuestion(question) && !isQuestion(question)) return null;
  if (!(value instanceof Run) && question.of === undefined)
    return present(value)?.type === "execution" ? createRefusal(noRun) : null;
  try {
    const found = findRun(value, question.of ?? {}, meter, shrink);
    return question.kind === "open"
      ? { type: "opened", data: openRun(found, question, meter) }
      : applyChanges(found, question, meter, describer);
  } catch (cause) {
    if (!(cause instanceof Mistake)) throw cause;
    return createRefusal(cause.message);
  }
}

const isOpenQuestion = (question: unknown): question is OpenQuestion =>
  (question as OpenQuestion | null)?.kind === "open";

function applyChanges(found: FoundRun, question: Question, meter: Meter, describer?: Describer): Answer {
  const { run } = found;
  const problem = validateChanges(question);
  if (problem !== null) return createRefusal(problem);
  try {
    const model = weakenModel(run.options.model, question.without, run.nodes.length);
    let end = run;
    for (const step of splitEdits(question)) end = untilException(() => fork(end, { ...step, model }, meter));
    return question.kind === "fork"
      ? {
          type: "fork",
          data: { ...compareWithFork(found, end, question, meter), ...collectOutput(end, describer) },
        }
      : { type: "seeds", data: countFailingSeeds(end, question, meter) };
  } catch (cause) {
    if (!(cause instanceof Mistake)) throw cause;
    const { message, detail } = cause;
    const assumption = findForbiddingAssumption(question.edits.at(-1)?.edit, question.without);
    return {
      type: "refused",
      data: { message, assumption, ...(detail?.code === "illegal-fault" && detail) },
    };
  }
}

const noRun =
  "This picture shows an execution that cannot run again. Show the result of simulate to change it or to try other seeds.";

const createRefusal = (message: string): Answer => ({ type: "refused", data: { message, assumption: null } });

function compareWithFork(
  { run, origin }: FoundRun,
  end: Run,
  { edits, of, skipped = 0 }: Question,
  meter: Meter,
): object {
  const { common, onlyInA, onlyInB, changed, indistinguishableTo } = compare(run, end);
  const before = run.options.model;
  const after = end.options.model;
  const failure = findFailure(end, origin, of?.property);
  const execution = presentRun(end, meter, failure?.event ?? edits.at(-1)?.at);
  const toOriginalEvent = (event: number) => event - skipped;
  const toForkEvent = (event: number) => event - (execution.skipped ?? 0);
  const isBehindResult = of !== undefined && (of.run ?? of.case ?? of.choiceSeed) === undefined;
  // Otherwise the violations in the two pictures tell the whole verdict.
  const needsVerdict = isBehindResult || execution.violations.length < end.violations.length;
  return {
    execution,
    ...(needsVerdict && {
      verdict:
        failure?.says ??
        (origin.rerun
          ? "Nothing fails in your run."
          : "No check was repeated for your run, so it may still be wrong. It violates no property that the protocol declares."),
    }),
    common: toOriginalEvent(common),
    gone: onlyInA.map(toOriginalEvent),
    added: onlyInB.map(toForkEvent),
    changed: {
      before: changed.map(({ a }) => toOriginalEvent(a)),
      after: changed.map(({ b }) => toForkEvent(b)),
    },
    indistinguishableTo,
    weakening: {
      failures: after.failures === before.failures ? null : after.failures,
      loss: after.links.loss !== before.links.loss,
      duplication: after.links.duplication !== before.links.duplication,
    },
  };
}

/** The number of seeds to try, and the least number that gives an answer if the budget ends first. */
const seeds = { most: 40, least: 10 };

/** Counts the seeds that violate the property. A seed under which the protocol or a fault throws is not counted. */
function countFailingSeeds(run: Run, { events, hasLaterFaults, property }: SeedsQuestion, meter: Meter) {
  const count = { failed: 0, of: 0 };
  let isUsedUp = false;
  const watched: Meter = {
    spend(spent) {
      isUsedUp = true; // until the meter has accepted the events
      meter.spend(spent);
      isUsedUp = false;
    },
  };
  for (let tried = 1; tried <= seeds.most; tried++) {
    const seed = tried === run.options.seed ? 0 : tried;
    try {
      if (violates(continued(run, { events, hasLaterFaults, seed, property }, watched), property))
        count.failed++;
      count.of++;
    } catch (cause) {
      if (!isUsedUp) continue;
      if (count.of < seeds.least) throw cause;
      break;
    }
  }
  if (count.of >= seeds.least) return count;
  throw new Mistake(
    `Only ${count.of} of ${seeds.most} other seeds run without an error. Run the cell with another seed to see the error.`,
  );
}

/** All edits but the last were accepted in earlier questions, so one run applies them together. */
const splitEdits = ({ edits }: Changes) => [
  ...(edits.length > 1 ? [{ at: 0, edits: edits.slice(0, -1).map(({ edit }) => edit) }] : []),
  ...edits.slice(-1).map(({ at, edit }) => ({ at, edits: [edit] })),
];

/** The model without these assumptions. Everything else stays the same, including all random choices. */
function weakenModel(model: SystemModel, without: readonly Assumption[], nodes: number): SystemModel {
  const { failures, links } = model;
  const mayFail = without.includes("nodes stay up");
  const comesBack = failures.kind === "none" || failures.kind === "crashStop";
  return {
    ...model,
    failures: !mayFail ? failures : comesBack ? crashRecovery({ f: nodes }) : { ...failures, f: nodes },
    links: {
      ...links,
      loss: without.includes("messages arrive") ? (links.loss ?? 0) : links.loss,
      duplication: without.includes("messages arrive once") ? (links.duplication ?? 0) : links.duplication,
    },
  };
}

const against: Readonly<Record<string, Assumption>> = {
  crash: "nodes stay up",
  restart: "nodes stay up",
  drop: "messages arrive",
  partition: "messages arrive",
  duplicate: "messages arrive once",
};

/** The assumption that forbids an edit and that the reader could still drop; null if there is none. */
function findForbiddingAssumption(edit: Edit | undefined, without: readonly Assumption[]): Assumption | null {
  const assumption = against[edit?.kind ?? ""] ?? null;
  return assumption === null || without.includes(assumption) ? null : assumption;
}

function isQuestion(question: unknown): question is Question {
  const { kind, edits, without, events, property } = (question ?? {}) as Readonly<Record<string, unknown>>;
  const isSeeds = kind === "seeds" && isCount(events) && isText(property);
  return (kind === "fork" || isSeeds) && Array.isArray(edits) && Array.isArray(without);
}

/** The largest number of edits that a picture lists and a link carries. */
const mostEdits = 100;

/** Checks the form of changes, which may come from a stranger's link. The kernel checks whether the model allows them. */
function validateChanges({ edits, without }: Changes): string | null {
  const advice = "Discard the faults and add them again under “Break it”.";
  if (edits.length > mostEdits)
    return `A picture can have at most ${mostEdits} added faults, but this one has ${edits.length}. Write them as code.`;
  if (!without.every((assumption) => assumptions.includes(assumption)))
    return `The faults give up an assumption that this page does not know. ${advice}`;
  const place = [...edits].findIndex((entry) => !isEntry(entry));
  return place === -1 ? null : `Fault ${place + 1} is not one that a picture can add. ${advice}`;
}

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === "string";
const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isTime: Check = (value) => Number.isFinite(value);
const is =
  (expected: unknown): Check =>
  (value) =>
    value === expected;

/** Accepts a record with these fields and no others. */
const matchRecord =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    typeof value === "object" &&
    value !== null &&
    Object.keys(value).length === Object.keys(fields).length &&
    Object.entries(fields).every(([key, check]) => check((value as Readonly<Record<string, unknown>>)[key]));

const message = { from: isText, to: isText, nth: isCount };
const on: Check = (value) =>
  matchRecord({ afterEvents: isCount })(value) || matchRecord({ atMs: isTime })(value);
const matchTuple =
  (...checks: Check[]): Check =>
  (value) =>
    Array.isArray(value) &&
    value.length === checks.length &&
    checks.every((check, place) => check(value[place]));

const isNames: Check = (value) => Array.isArray(value) && value.length > 0 && value.every(isText);

/** The faults that a picture offers. The page can write each of them as code. */
const faults = [
  matchRecord({ kind: is("drop"), ...message }),
  matchRecord({ kind: is("drop"), ...message, withCrash: is(true) }),
  matchRecord({ kind: is("duplicate"), ...message, againAfterMs: is(1) }),
  matchRecord({ kind: is("delay"), ...message, forMs: isTime }),
  matchRecord({ kind: is("crash"), node: isText, on, disk: is("any") }),
  matchRecord({ kind: is("crash"), node: isText, on, disk: is("synced") }),
  matchRecord({ kind: is("restart"), node: isText, on }),
  matchRecord({ kind: is("pause"), node: isText, on, forMs: isTime }),
  matchRecord({ kind: is("partition"), cut: matchRecord({ isolate: isText }), on, forMs: isTime }),
  matchRecord({ kind: is("partition"), cut: matchRecord({ isolate: isText }), on, forMs: is(null) }),
  matchRecord({
    kind: is("partition"),
    cut: matchRecord({ groups: matchTuple(matchTuple(isText), isNames) }),
    on,
    forMs: is(null),
  }),
  matchRecord({ kind: is("heal"), on }),
  matchRecord({ kind: is("heal"), on, between: matchTuple(isText, isText) }),
  matchRecord({
    kind: is("request"),
    line: matchRecord({
      client: isText,
      atMs: isTime,
      at: isText,
      operation: (value) => value !== undefined,
    }),
  }),
  matchRecord({ kind: is("until"), timeMs: isTime }),
];

const isEntry = matchRecord({ at: isCount, edit: (edit) => faults.some((isFault) => isFault(edit)) });
