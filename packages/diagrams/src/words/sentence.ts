import { listed, plainCount } from "@lightcone/base";
import type { Execution, Value } from "@lightcone/simulation";
import { duration } from "./duration.ts";
import { inspect } from "./inspect.ts";
import { nodeName } from "./message.ts";
import { isServiceState, shownState, WAITS_FOR } from "./shown-facts.ts";
import { stateChange } from "./state-change.ts";
import { broken, describeCause, sends, timersSet } from "./step-words.ts";

/**
 * An event in words, for screen readers and the inspector: "At 153 ms, node B received Ack from A (sent at 100 ms, 53
 * ms under way) and sent Done to C. Its state changed: acks from 0 to 1."
 */
export function sentence(execution: Execution, event: number): string {
  const step = execution.events[event];
  if (step === undefined) return "";
  if (event < (execution.carried ?? 0))
    return `The picture begins at ${duration(step.at)}. It leaves out the earlier events of node ${nodeName(execution, step.node)}.`;
  const actions = [
    describeCause(execution, event),
    ...sends(execution, event),
    ...timersSet(execution, event),
  ];
  const what = `At ${duration(step.at)}, node ${nodeName(execution, step.node)} ${listed(actions)}.`;
  const violations = broken(execution, event).map((property) => `Violation: “${property}” is false.`);
  return [what, stateText(execution, event), ...violations].filter((part) => part !== "").join(" ");
}

/** The maximum number of changed fields in a sentence. The inspector shows all of them. */
const MOST_CHANGES = 3;

function stateText(execution: Execution, event: number): string {
  const step = execution.events[event];
  if (step === undefined || step.kind === "crash") return "";
  if (step.before === null) return firstStateText(execution.states[step.after] ?? null);
  const changes = changeWords(execution, event, MOST_CHANGES);
  return changes.length === 0 ? "Its state did not change." : `Its state changed: ${listed(changes)}.`;
}

function firstStateText(state: Value): string {
  const text = inspect(shownState(state));
  return isServiceState(state) && text === "{}" ? "" : `Its first state is ${text}.`;
}

/** The fields that an event has changed: "acks from 0 to 1". */
export function changeWords(execution: Execution, event: number, limit: number): string[] {
  const changes = stateChange(execution, event);
  const shown = changes.slice(0, limit).map(({ field, before, after }) => {
    if (field === WAITS_FOR)
      return after === null ? `no longer waits for ${before}` : `now waits for ${after}`;
    if (before === null) return `${field} is now ${after}`;
    return after === null ? `${field} was removed` : `${field} from ${before} to ${after}`;
  });
  const rest = changes.length - shown.length;
  if (rest > 0) shown.push(plainCount(rest, "more field"));
  return shown;
}
