/** The words of a story for the events of services: calls as HTTP, the user's lines, and the facts that have changed. */
import { readConnectionEnd } from "@lightcone/base";
import { resumedAtIn } from "../protocol/live.ts";
import { canonicalText } from "../values/canonical.ts";
import { isRecord } from "../values/is-record.ts";
import { linksOf } from "./execution-links.ts";
import type { Execution } from "./execution.ts";

/** Such as `POST /pay {"cents":400}` or `200 paid`; null for other messages. */
export function httpText(message: unknown): string | null {
  const { type, id, request, status, body } = Object(message) as Record<string, unknown>;
  const isCall = type === "Call" && typeof request === "string" && /^[A-Z]+ \//.test(request);
  const isAnswer = type === "Answer" && typeof status === "number" && status >= 200;
  if (typeof id !== "number" || !(isCall || isAnswer)) return null;
  const head = `${String(request ?? status)} (call ${String(id)})`;
  return typeof body === "string" && body !== "" ? `${head} ${body}` : head;
}

/** The name of a service's timer without its line, which may be in code that the reader cannot see. */
export const timerKindOf = (name: string): string => name.replace(/( line \d+)?( \(\d+\))?$/, "");

/** What happens to a service at one of its timers. */
export function serviceTimerText(name: string): string {
  if (readConnectionEnd(name)) return `finds its connection ${name}`;
  if (name.startsWith("fetch")) return "gives up on a call at Node's time limit";
  if (name.startsWith("store")) return "hears from its store";
  return name.startsWith("timeout") ? "reaches its time limit" : "goes on after a wait";
}

/** The caption of a service's timer, in the past tense and without the node. Null for any other event. */
export function timerDeedOf(execution: Execution, event: number): string | null {
  const { timer, after, at, setBy } = execution.events[event]!;
  if (timer === undefined || resumedAtIn(execution.states[after]) === undefined) return null;
  const deed = execution.appearance?.deeds?.find((each) => each.event === event);
  if (deed) return deed.text;
  const connectionEnd = readConnectionEnd(timer);
  if (connectionEnd) return `found its connection ${connectionEnd}`;
  if (timer.startsWith("store")) return "heard from its store";
  if (isIdleTimer(execution, event)) return "did nothing visible";
  // The timer's line may be in folded code, and a reader would look for it in their own.
  if (timer.startsWith("timeout")) return "reached its time limit";
  if (setBy === undefined || setBy < (execution.carried ?? 0)) return "went on after a wait";
  return `went on after ${Math.round((at - execution.events[setBy]!.at) / 1_000)} ms`;
}

/** Whether an event is a timer of a service without any effect, such as the timeout of a call that has its answer. */
export function isIdleTimer(execution: Execution, event: number): boolean {
  const { kind, before, after } = execution.events[event]!;
  if (kind !== "timer" || resumedAtIn(execution.states[after]) !== null) return false;
  if (Object(execution.states[after])._said !== undefined) return false;
  const { sent, timers } = linksOf(execution);
  return (
    sent[event]!.length + timers[event]!.length === 0 &&
    canonicalText(withoutStepFacts(execution.states[before!])) ===
      canonicalText(withoutStepFacts(execution.states[after]))
  );
}

/** These fields of a service's state describe only its latest event, so even an idle one changes them. */
function withoutStepFacts(state: unknown): object {
  const { resumedAt: _place, _said, _isRepeat, ...lasting } = state as Record<string, unknown>;
  return lasting;
}

/** Where the code went on, and what it reported. */
export function liveDeeds(before: unknown, after: unknown): string[] {
  const { resumedAt, waitsFor: _, ...facts } = after as Record<string, unknown>;
  const reported = Object.entries(facts)
    .filter(([name, value]) => !isRecord(before) || JSON.stringify(before[name]) !== JSON.stringify(value))
    .map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  return [
    ...(typeof resumedAt === "string" ? [`continues at ${resumedAt}`] : []),
    ...(reported.length > 0 ? [`reports ${reported.join(", ")}`] : []),
  ];
}
