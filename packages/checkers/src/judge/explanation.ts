/** Asks a protocol's `explain` for its sentence about a violation. */
import { executionOf, type NodeView, type Run, type Violation } from "@lightcone/simulation";
import { type AnyProtocol, sceneEvents, withoutPrints } from "@lightcone/simulation/parts";
import type { Counterexample } from "@lightcone/explorer";
import { deadlineOf } from "../shrink/absence.ts";

export type Explaining = Pick<AnyProtocol, "explain">;

/** `node` is the one that did wrong. */
export type Explanation = { readonly says: string; readonly node?: string | undefined };

export function explanationOfRun(run: Run, violation: Violation): Explanation | undefined {
  return explained(run.protocol, violation.property, () => {
    const event = judgedEvent(run, violation);
    const events = new Map(sceneEvents(executionOf(run, { limit: event + 1 }), run.history, undefined));
    const nodes = run.worldAt(event).nodes.filter(({ id }) => !Object.hasOwn(run.options.byzantine, id));
    return { nodes, event: events.get(event) };
  });
}

export function explanationOfCounterexample(
  protocol: Explaining,
  { property, steps, execution }: Counterexample<unknown>,
  event: number,
): Explanation | undefined {
  return explained(protocol, property, () => ({
    nodes: steps.at(-1)!.state as readonly NodeView<unknown>[],
    event: new Map(sceneEvents(execution!, [], undefined)).get(event),
  }));
}

/** A missed deadline is noticed at the first event after it, which may bring the awaited state too late. */
function judgedEvent(run: Run, { property, event }: Violation): number {
  const deadlineMs = deadlineOf(run, property) ?? Infinity;
  let judged = event;
  while (judged > 0 && run.trace.events.at.at(judged) / 1_000 > deadlineMs) judged--;
  return judged;
}

type Moment = { readonly nodes: readonly NodeView<unknown>[]; readonly event: unknown };

function explained({ explain = {} }: Explaining, property: string, momentOf: () => Moment) {
  if (!Object.hasOwn(explain, property)) return undefined;
  try {
    const { nodes, event } = momentOf();
    const given = withoutPrints(() => explain[property]!(nodes as never, event as never));
    const explanation = typeof given === "string" ? { says: given } : given;
    return typeof explanation?.says === "string" && explanation.says !== "" ? explanation : undefined;
  } catch {
    return undefined; // a wrong answer may leave states that the author has not foreseen
  }
}
