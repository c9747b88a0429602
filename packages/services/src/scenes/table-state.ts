/** The state of a table of routes, and its captions, as facts of its node. */
import type { Untyped } from "@lightcone/simulation/parts";
import { report } from "../facts.ts";
import type { Process } from "../process.ts";
import { runningIfAny } from "../running.ts";

type ClientRequest = {
  readonly operation: Untyped;
  readonly atMs: number;
  readonly facts?: Untyped;
};

export type Tools = {
  /** The node's state. Change its fields in place. */
  readonly state: Record<string, Untyped>;
  /** The requests of all clients in this run, with their `facts`. */
  readonly requests: readonly ClientRequest[];
  /** Replaces the caption of the current step. */
  say(this: void, caption: string): void;
};

/** Reports the state after each event. It lasts, because a bank that forgot its charges would hide harm from the checks. */
export function keepState(process: Process, firstState: object): Tools {
  const { name: node, run, reports } = process;
  const { requests } = run;
  const first = { ...firstState, ...run.surroundings.states?.[node] };
  const latest = reports.lasting.size > 0 ? reports.facts : (run.unreported.get(node) ?? first);
  const state = JSON.parse(JSON.stringify(latest)) as Record<string, unknown>;
  if (run.isUnseen) {
    run.unreported.set(node, state);
    return { state, requests, say() {} };
  }
  const reported = new Map<string, string | undefined>();
  const captions: string[] = [];

  process.afterEachStep.push(() => {
    for (const name of new Set([...reported.keys(), ...Object.keys(state)])) {
      const text = jsonOf(state[name]);
      if (text !== null && reported.has(name) && reported.get(name) === text) continue;
      report(process, { [name]: state[name] }, { lasting: true });
      reported.set(name, text ?? undefined);
    }
    report(process, { _said: captions.splice(0).join(" ") || undefined }, undefined);
  });

  function say(caption: string): void {
    const speaker = runningIfAny() ?? process;
    if (speaker !== process)
      speaker.fail("this `say` belongs to another node. Use the one that your route was given.");
    if (typeof caption !== "string") process.fail('say needs a text, such as say("The bank takes $20.").');
    captions.push(caption);
  }

  return { state, requests, say };
}

/** Null if the value has no JSON form. `report` then says why. */
function jsonOf(value: unknown): string | undefined | null {
  try {
    return value instanceof Map || value instanceof Set ? null : JSON.stringify(value);
  } catch {
    return null;
  }
}
