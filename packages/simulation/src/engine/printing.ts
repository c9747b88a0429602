/** Tells a console in which event it is called. Handlers get no console from the kernel, so this state is global. */
import type { NodeId } from "../protocol/protocol.ts";
import type { Trace } from "../trace/trace.ts";
import { culpritOf, type RunException } from "./exception.ts";
import type { FailedStep } from "./stopped-runs.ts";
import type { World } from "./world.ts";

export const printLevels = ["log", "info", "warn", "error"] as const;
export type PrintLevel = (typeof printLevels)[number];

/** The event in which a line was printed. */
export type PrintPlace = { readonly event: number; readonly node: NodeId; readonly timeMs: number };

/** Receives prints instead of the console. `text` is a function, because most lines are never shown. */
export type PrintListener = (level: PrintLevel, text: () => string, place: PrintPlace | null) => void;

let running: World | null = null;
let exploredStep: (() => FailedStep) | null = null;
let listener: PrintListener | null = null;
let reported = 0;

/** The number of prints so far. If it changes, the code in between has printed. */
export const reportedPrints = (): number => reported;

export const runningWorld = (): World | null => running;

export const isRunning = (): boolean => running !== null;

/** Sets the step that an exploration is computing, and returns the previous one. */
export function setExploredStep(step: typeof exploredStep): typeof exploredStep {
  const previous = exploredStep;
  exploredStep = step;
  return previous;
}

/** The step whose handler is running now, in a run or an exploration; null outside of steps. */
export function runningStep(): Omit<RunException, "error" | "text"> | FailedStep | null {
  const place = running && placeIn(running);
  if (running === null || place === null) return exploredStep?.() ?? null;
  const { state, message } = running.step;
  return { ...place, seed: running.options.seed, handler: culpritOf(running.step), state, message };
}

/** Sets the run that is processing events, and returns the previous one. */
export function setRunning(world: World | null): World | null {
  const previous = running;
  running = world;
  return previous;
}

/** Passes all reported prints to a listener while `work` runs. */
export function listenToPrints<Value>(next: PrintListener, work: () => Value): Value {
  const previous = listener;
  listener = next;
  try {
    return work();
  } finally {
    listener = previous;
  }
}

/** Keeps the reported prints of `work` off the console. A listener still gets them. */
export const withoutPrints = <Value>(work: () => Value): Value =>
  listenToPrints(listener ?? (() => {}), work);

/** An event with its run, which the trace identifies. */
type PlaceInRun = PrintPlace & { readonly seed: number; readonly trace: Trace | null };

/**
 * A console calls this before it prints. Returns "captured" if a listener took the line, and otherwise its event, or
 * null outside of runs.
 */
export function reportPrint(level: PrintLevel, text: () => string): PlaceInRun | "captured" | null {
  const place = running && placeIn(running);
  reported++;
  if (running) running.printCount++;
  if (listener === null)
    return running && place && { ...place, seed: running.options.seed, trace: running.trace };
  listener(level, text, place);
  return "captured";
}

const placeIn = ({ step: { entity, event }, now }: World): PrintPlace | null =>
  entity && { event, node: entity.name, timeMs: now / 1_000 };
