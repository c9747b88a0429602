import { listed } from "@lightcone/base";
import type { Execution, ExecutionTimer, Fate } from "@lightcone/simulation";
import { linksOf, timerDeedOf, timerKindOf } from "@lightcone/simulation/parts";
import { duration } from "./duration.ts";
import { messageAt, nodeName } from "./message.ts";
import { isServiceState } from "./shown-facts.ts";
import { brief } from "./visible.ts";

/** Why a step happened, without its time and node: "received Ack from A (sent at 100 ms, 53 ms under way)". */
export function describeCause(execution: Execution, event: number): string {
  const { kind, at, timer, setBy, envelope } = execution.events[event]!;
  switch (kind) {
    case "start":
      return "started";
    case "crash":
      return "crashed";
    case "restart":
      return "restarted";
    case "sync":
      return "finished a write to its disk";
    case "pause":
      return "paused";
    case "timer": {
      const ofService = timerDeedOf(execution, event);
      if (ofService !== null) return ofService;
      const setAt =
        setBy === undefined || setBy < (execution.carried ?? 0) ? undefined : execution.events[setBy]?.at;
      return `saw its timer ${timerName(timer)} fire${setAt === undefined ? "" : ` (set at ${duration(setAt)})`}`;
    }
    case "message": {
      const delivered = envelope === undefined ? undefined : execution.envelopes[envelope];
      if (delivered === undefined) return "received a message";
      const { from, sentAt } = delivered;
      const times = `sent at ${duration(sentAt)}, ${duration(at - sentAt)} under way`;
      return `received ${messageAt(execution, delivered.message)} from ${nodeName(execution, from)} (${times})`;
    }
  }
}

const isOfService = ({ events, states }: Execution, event: number): boolean =>
  isServiceState(states[events[event]?.after ?? -1]);

/** The messages that a step sent, with equal ones combined: "sent RequestVote(term: 1) to B and C (lost)". */
export function sends(execution: Execution, event: number): string[] {
  const receivers = new Map<number, string[]>();
  for (const index of linksOf(execution).sent[event] ?? []) {
    const envelope = execution.envelopes[index];
    if (envelope === undefined) continue;
    const to = `${nodeName(execution, envelope.to)}${undelivered[envelope.fate]}`;
    receivers.set(envelope.message, [...(receivers.get(envelope.message) ?? []), to]);
  }
  return [...receivers].map(([message, to]) => `sent ${messageAt(execution, message)} to ${listed(to)}`);
}

const undelivered: Readonly<Record<Fate, string>> = {
  delivered: "",
  lost: " (lost)",
  "to-crashed": " (crashed by then)",
  corrupted: " (corrupted, refused by its checksum)",
  omitted: " (omitted by its receiver)",
  pending: " (still under way at the end)",
};

/** The timers that a step set: "set its timer election to fire at 153 ms". */
export function timersSet(execution: Execution, event: number): string[] {
  return (linksOf(execution).timers[event] ?? []).flatMap((index) => {
    const timer = execution.timers[index];
    if (timer === undefined) return [];
    const name = isOfService(execution, event) ? "a timer" : `its timer ${timerName(timer.name)}`;
    return [`set ${name} to fire at ${duration(timer.dueAt)}`];
  });
}

/** The properties that a step violated, such as `no two leaders in one term`. */
export function broken(execution: Execution, event: number): string[] {
  return (linksOf(execution).violations[event] ?? []).map((index) =>
    brief(execution.violations[index]?.property ?? "", 120),
  );
}

/** What a picture calls a timer: by its name, or in a service by its kind. */
export function labelTimer(execution: Execution, { name, setBy }: ExecutionTimer): string {
  return timerName(isOfService(execution, setBy) ? timerKindOf(name) : name);
}

export function timerName(name: string | undefined): string {
  return brief(name ?? "", 24);
}
