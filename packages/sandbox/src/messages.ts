import type {
  Answer,
  Ask,
  CaughtName,
  CellError,
  CellSource,
  LongLoop,
  Output,
  Part,
  Pending,
  Round,
  RunRequest,
  WorkProgress,
} from "@lightcone/cells/runtime";
import type { Question } from "@lightcone/contract";
import {
  baseline,
  caller,
  eventPlace,
  failedEvent,
  handlerError,
  printedText,
  prints,
  probe,
} from "@lightcone/contract/parts";
import type { Unread } from "@lightcone/contract/read";
import * as z from "zod/mini";
import { limits, sizeOf } from "./limits.ts";

// Zod would otherwise test for `eval` to compile validators. The page's policy forbids that and would report the test.
z.config({ jitless: true });

/** The page's first message to the frame's window. It is sent once, with the port for all later messages. */
export const hello = "lightcone:connect";

/**
 * The code of a module that cells can import. It is an expression for a function of `module`, whose exports it
 * sets, and `require`, which returns the worker's own modules. `bundleEntryPoint` produces it.
 */
export type EntryPointCode = { readonly name: string; readonly code: string };

export const areSameEntryPoints = (
  some: readonly EntryPointCode[],
  others: readonly EntryPointCode[],
): boolean =>
  some.length === others.length &&
  some.every(({ name, code }, place) => name === others[place]!.name && code === others[place]!.code);

/**
 * From the page to the frame. `run` includes the code of the entry points that its cells import, because the frame has no
 * network; null stands for the entry points of the previous run. With `stays`, it uses a worker that is kept for the next
 * such run. `end` means that the run is over: the frame kills its worker and starts a new one. `prepare` announces the
 * entry points of the next run, and may have the parts of a `Forecast`.
 */
export type ToFrame =
  | {
      readonly type: "run";
      readonly request: RunRequest;
      readonly entryPoints: readonly EntryPointCode[] | null;
      readonly stays: boolean;
      /** The kept worker outlasts this run, although the run does not use it. */
      readonly keepsWarmWorker?: boolean | undefined;
    }
  | {
      readonly type: "prepare";
      readonly rehearsal: RunRequest | null;
      readonly expected?: readonly CellSource[] | undefined;
      readonly shared?: readonly CellSource[] | undefined;
      readonly entryPoints: readonly EntryPointCode[] | null;
    }
  | { readonly type: "end" }
  | { readonly type: "ping" };

/**
 * From the frame to a new worker, with the port for its answers. `attempt` runs a chain with the given answers for its
 * works, without reporting the first `sentOutputs` outputs again. `help` computes parts of the first work without an
 * answer. `stay` runs a chain and then waits for others. `compile` answers each chain on the port with its code, and runs none.
 */
export type ToWorker =
  | {
      readonly type: "attempt";
      readonly request: RunRequest;
      readonly answers: readonly Answer[];
      readonly sentOutputs: number;
    }
  | { readonly type: "help"; readonly request: RunRequest; readonly answers: readonly Answer[] }
  | { readonly type: "stay"; readonly request: RunRequest }
  | { readonly type: "compile" };

/** From the frame to a worker that has no task yet: it should warm up, for a run that probably has these cells. */
export type ToIdleWorker = { readonly type: "expect"; readonly chain: readonly CellSource[] };

/** From the frame to a warm worker, on its port: another chain to run. */
export type ToWarmWorker = { readonly request: RunRequest };

/** From the frame to a helper, on its port: the parts of the work to compute, or a round of its team. */
export type ToHelper = { readonly from: number; readonly count: number } | Round;

/** The frame only passes pictures and answers on. The host reads them. */
export type UnreadOutput = Output<Unread, Unread>;

/** The progress of work that spends no events: a description, or the plays that the opponent of a game has tried. */
export type Activity = { readonly status?: string | undefined; readonly plays?: number | undefined };

/**
 * From a worker, on its port. `done` ends its run and `pending` its attempt, both after its outputs. `part` is the
 * answer of a helper. `events` is the number of events that this worker has spent on its current task. A warm
 * worker answers `spoiled` instead of running, if an earlier run has changed its built-in objects for good.
 */
export type FromWorker =
  | { readonly type: "spoiled" }
  | (Activity & { readonly type: "progress"; readonly events: number })
  | { readonly type: "loop"; readonly loop: LongLoop }
  | { readonly type: "output"; readonly output: UnreadOutput }
  | { readonly type: "caught"; readonly names: readonly CaughtName[] }
  | { readonly type: "done"; readonly error: CellError | null; readonly events: number }
  | { readonly type: "pending"; readonly pending: Pending; readonly events: number }
  | { readonly type: "part"; readonly part: Part };

/**
 * From the frame to the page. `ready` means that a new worker is waiting, and that no message of an earlier run will
 * follow. `events` is the number of events of the chain. `effort` counts the events of all its workers, including
 * repeated ones.
 */
export type FromFrame =
  | { readonly type: "ready" }
  /** The answer to `ping`. */
  | { readonly type: "pong" }
  /** No worker can be started. */
  | { readonly type: "blocked" }
  | { readonly type: "crashed"; readonly reason: string }
  | (Activity & { readonly type: "progress"; readonly events: number; readonly effort: number })
  | { readonly type: "loop"; readonly loop: LongLoop }
  | { readonly type: "work"; readonly progress: WorkProgress }
  | { readonly type: "output"; readonly output: UnreadOutput }
  | { readonly type: "caught"; readonly names: readonly CaughtName[] }
  | { readonly type: "done"; readonly error: CellError | null; readonly events: number };

const count = z.int().check(z.nonnegative());
const activity = { status: z.optional(z.string().check(z.maxLength(200))), plays: z.optional(count) };
const place = z.nullable(z.int().check(z.positive()));

const unread = z.object({ type: z.string(), data: z.unknown() }) satisfies z.ZodMiniType<Unread>;

const plain = z.union([z.object({ mistake: z.string() }), z.object({ value: z.unknown() })]);

const caughtName = z.object({
  kind: z.enum(["undefined", "notFunction"]),
  name: z.string(),
  cell: z.string(),
  line: count,
});

const output = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("console"),
    ...printedText.shape,
    at: z.optional(z.extend(eventPlace, { seed: z.number(), run: z.nullable(count) })),
    from: z.optional(z.string()),
  }),
  z.object({ kind: z.literal("omitted"), lines: count }),
  z.object({
    kind: z.literal("value"),
    text: z.string(),
    from: z.optional(z.string()),
    plain: z.optional(plain),
  }),
  z.object({
    kind: z.literal("shown"),
    caption: z.nullable(z.string()),
    shown: unread,
    from: z.optional(z.string()),
    run: z.optional(count),
    prints: z.optional(prints),
    isOfError: z.optional(z.boolean()),
    handlerErrors: z.optional(z.readonly(z.array(handlerError))),
  }),
  z.object({ kind: z.literal("answer"), answer: unread }),
]) satisfies z.ZodMiniType<UnreadOutput>;

const errorDetail = z.discriminatedUnion("code", [
  z.object({ code: z.literal("undefined-name"), name: z.string() }),
  z.object({ code: z.literal("stalled"), seconds: z.number() }),
  z.object({ code: z.literal("unknown-module"), module: z.string() }),
  z.object({ code: z.literal("module-failed"), cause: z.string() }),
  z.object({ code: z.literal("not-loaded") }),
  z.object({ code: z.literal("bad-handler"), handler: z.string(), protocol: z.optional(z.string()) }),
  z.object({ code: z.literal("code-failed"), deed: z.string() }),
]);

const messageParts = z.object({
  heading: z.optional(z.string()),
  handler: z.optional(z.string()),
  site: z.optional(z.object({ cell: z.string(), text: z.string() })),
  unknownNode: z.optional(z.string()),
});

const error = z.object({
  kind: z.enum(["syntax", "name", "runtime", "budget", "stopped", "timeout", "crashed"]),
  cell: z.string(),
  line: place,
  column: place,
  message: z.string(),
  hint: z.nullable(z.string()),
  detail: z.optional(errorDetail),
  parts: z.optional(messageParts),
  callers: z.optional(z.readonly(z.array(caller))),
  during: z.optional(failedEvent),
  failedCell: z.optional(z.string()),
}) satisfies z.ZodMiniType<CellError>;

const cell = z.object({
  id: z.string(),
  source: z.string(),
  imports: z.optional(z.array(z.string())),
  forbids: z.optional(z.array(z.string())),
  privateNames: z.optional(z.array(z.string())),
  scene: z.optional(z.string()),
  isNodeMemory: z.optional(z.boolean()),
}) satisfies z.ZodMiniType<CellSource>;

const entryPoint = z.object({ name: z.string(), code: z.string() }) satisfies z.ZodMiniType<EntryPointCode>;

const ask = z.object({
  shown: count,
  question: z.custom<Question>(), // the host has checked it
  entryPoints: z.optional(z.array(entryPoint)),
}) satisfies z.ZodMiniType<Ask>;

const request = z.object({
  chain: z.array(cell).check(z.minLength(1)),
  seed: z.number(),
  budget: count,
  failingSeeds: z.optional(z.array(z.number())),
  opponent: z.optional(z.object({ baseline: z.optional(baseline), probes: z.optional(z.array(probe)) })),
  sharesData: z.optional(z.boolean()),
  listsHandlerErrors: z.optional(z.boolean()),
  sharesCode: z.optional(z.boolean()),
  ask: z.optional(ask),
}) satisfies z.ZodMiniType<RunRequest>;

const pending = z.object({
  work: count,
  count,
  done: count,
  text: z.string(),
  events: count,
  isForTeam: z.optional(z.boolean()),
}) satisfies z.ZodMiniType<Pending>;

const part = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("done"), text: z.string(), events: count }),
  z.object({ kind: z.literal("exhausted"), events: count }),
  z.object({ kind: z.literal("failed") }),
]) satisfies z.ZodMiniType<Part>;

const outputMessage = z.object({ type: z.literal("output"), output });
const loop = z.pick(error, {
  cell: true,
  line: true,
  hint: true,
  during: true,
}) satisfies z.ZodMiniType<LongLoop>;
const loopMessage = z.object({ type: z.literal("loop"), loop });
const caught = z.object({ type: z.literal("caught"), names: z.readonly(z.array(caughtName)) });
const done = z.object({ type: z.literal("done"), error: z.nullable(error), events: count });

export const fromWorker = z.discriminatedUnion("type", [
  z.object({ type: z.literal("spoiled") }),
  z.object({ type: z.literal("progress"), events: count, ...activity }),
  z.object({ type: z.literal("pending"), pending, events: count }),
  z.object({ type: z.literal("part"), part }),
  loopMessage,
  outputMessage,
  caught,
  done,
]) satisfies z.ZodMiniType<FromWorker>;

export const toFrame = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("run"),
    request,
    entryPoints: z.nullable(z.array(entryPoint)),
    stays: z.boolean(),
    keepsWarmWorker: z.optional(z.boolean()),
  }),
  z.object({
    type: z.literal("prepare"),
    rehearsal: z.nullable(request),
    expected: z.optional(z.array(cell)),
    shared: z.optional(z.array(cell)),
    entryPoints: z.nullable(z.array(entryPoint)),
  }),
  z.object({ type: z.literal("end") }),
  z.object({ type: z.literal("ping") }),
]) satisfies z.ZodMiniType<ToFrame>;

export const fromFrame = z.discriminatedUnion("type", [
  z.object({ type: z.literal("ready") }),
  z.object({ type: z.literal("pong") }),
  z.object({ type: z.literal("blocked") }),
  z.object({ type: z.literal("crashed"), reason: z.string() }),
  z.object({ type: z.literal("progress"), events: count, effort: count, ...activity }),
  z.object({ type: z.literal("work"), progress: pending }), // `progress` has the same fields as `pending`
  loopMessage,
  outputMessage,
  caught,
  done,
]) satisfies z.ZodMiniType<FromFrame>;

/**
 * Whether a worker has sent a message for the other members of its team: integers within the size limit. The frame passes
 * them on to the workers of the same run, and never reads them.
 */
export const isForTeam = (received: unknown): received is Int32Array =>
  received instanceof Int32Array && received.buffer.byteLength <= limits.size;

/** Checks data from a port. Returns null unless it is plain data within the limits that matches the schema. */
export function read<Message>(schema: z.ZodMiniType<Message>, received: unknown): Message | null {
  if (sizeOf(received) === Infinity) return null;
  const parsed = schema.safeParse(received);
  return parsed.success ? parsed.data : null;
}
