import { serviceHandler } from "@lightcone/base";
import type { NodeId } from "../protocol/protocol.ts";
import { Mistake } from "../values/mistake.ts";
import type { World } from "./world.ts";

/** The name of the property that a run violates if it ends with an exception. */
export const noExceptions = "no handler throws";

/** An exception in a handler or a property, and the event in which it was thrown. */
export type RunException = {
  /** The thrown value. */
  readonly error: unknown;
  /** The error's name and message. */
  readonly text: string;
  readonly seed: number;
  readonly node: NodeId;
  /** Such as "onMessage.Vote", "init" or "a property". */
  readonly handler: string;
  /** True if an async service threw. Its `handler` is one of the simulator's own. */
  readonly isInService?: boolean;
  /** The number of the event, which is the last one of the run. */
  readonly event: number;
  readonly timeMs: number;
  /** The node's state before the event. */
  readonly state: unknown;
  /** The message that the node was handling; null for other events. */
  readonly message: unknown;
};

/** The code that threw, for sentences. The author of a service has written none of its handlers. */
export const culpritOf = ({ handler, isInService }: Pick<RunException, "handler" | "isInService">): string =>
  isInService ? serviceHandler : handler;

/**
 * Makes the step that threw the last event of the run. Returns null if the error was thrown between steps, or is about a
 * fault that the model forbids.
 */
export function recordException(world: World, error: unknown): RunException | null {
  const { step, metrics, now, options } = world;
  const { entity, event, state } = step;
  if (entity === null || (error instanceof Mistake && error.detail?.code === "illegal-fault")) return null;
  if (metrics.events === event) {
    metrics.events++;
    world.trace?.events.add(step.happening, entity.place, now, step.record, state);
  }
  world.properties.violations.push({ property: noExceptions, event });
  const { handler, isInService, message } = step;
  const text = textOfError(error);
  return {
    error,
    text,
    seed: options.seed,
    node: entity.name,
    handler,
    ...(isInService && { isInService }),
    event,
    timeMs: now / 1_000,
    state,
    message,
  };
}

/** Code can throw any value, even one that cannot be converted to a string. */
export function textOfError(error: unknown): string {
  try {
    const text = String(error);
    return text === "[object Object]" ? JSON.stringify(error) : text;
  } catch {
    return "a value without a description";
  }
}
