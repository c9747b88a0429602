import { isMessageFault, type MessageFault } from "../faults/fault.ts";
import { describeMessageFault, describeStrike } from "../faults/describe-fault.ts";
import type { Run } from "../runs/run.ts";
import type { ExecutionFault } from "./execution.ts";
import { none, type Strike, type Trace } from "./trace.ts";

/** The faults that struck during the first `count` events of a run, in the order of their times. */
export function faultsUpTo(run: Run, count: number, endedAt: number): ExecutionFault[] {
  const { trace, names, options } = run;
  const onWorld = trace.strikes.map((strike) => faultOf(strike, names));
  const onMessages = messageFaults(trace, names, options.faults.filter(isMessageFault));
  return [...onWorld, ...onMessages]
    .filter(({ at, event }) => event < count && at <= endedAt)
    .sort((a, b) => a.at - b.at || a.event - b.event);
}

/** Faults that cause an event themselves. */
const own: ReadonlySet<string> = new Set(["crash", "cutShort", "restart", "pause"]);

const faultOf = ({ fault, node, at, events }: Strike, names: readonly string[]): ExecutionFault => ({
  words: describeStrike(fault, node === none ? "" : names[node]!),
  at,
  event: own.has(fault.kind) ? events : Math.max(0, events - 1),
  envelope: null,
});

/** The faults on messages that were sent. */
function messageFaults(
  { envelopes }: Trace,
  names: readonly string[],
  faults: readonly MessageFault[],
): ExecutionFault[] {
  if (faults.length === 0) return [];
  const keyed = new Map(faults.map((fault) => [keyOf(fault.from, fault.to, fault.nth), fault]));
  const found: ExecutionFault[] = [];
  for (let i = 0; i < envelopes.length; i++) {
    if (envelopes.copy.at(i) === 1) continue;
    const from = names[envelopes.from.at(i)]!;
    const to = names[envelopes.to.at(i)]!;
    const fault = keyed.get(keyOf(from, to, envelopes.index.at(i) + 1));
    if (!fault) continue;
    const { type } = envelopes.message[i] as { readonly type: string };
    found.push({
      words: describeMessageFault(fault, type),
      at: envelopes.sentAt.at(i),
      event: envelopes.sentBy.at(i),
      envelope: i,
      ...(fault.kind === "drop" && fault.withCrash && { withCrash: true }),
    });
  }
  return found;
}

const keyOf = (from: string, to: string, nth: number): string => JSON.stringify([from, to, nth]);
