/** Finds the longest fault of a run, because a pass says nothing about longer ones. */
import { groupDigits } from "@lightcone/base";
import type { Fault, Run, StruckFault } from "@lightcone/simulation";

export type LongFault = { readonly forMs: number; readonly says: string };

/** A fault that outlasts a run which was cut short does not count. */
export function findLongestFault(run: Run, before: LongFault | null): LongFault | null {
  return run.struckFaults.reduce((longest, struck) => {
    const fault = measure(struck, run);
    if (!fault || fault.forMs <= (longest?.forMs ?? 0)) return longest;
    return run.endedBy === "events" && struck.at + 1000 * fault.forMs > run.metrics.endedAt ? longest : fault;
  }, before);
}

function measure({ kind, fault, at }: StruckFault, { options, struckFaults }: Run): LongFault | null {
  if (fault === null) {
    const forMs = kind === "delay" ? options.model.links.stragglers?.betweenMs[1] : undefined;
    return forMs === undefined ? null : lasting("messages were late by up to", forMs);
  }
  switch (fault.kind) {
    case "pause":
      return lasting(`${nodeOf(fault)} paused for`, fault.forMs);
    case "delay":
      return lasting(`a message from ${fault.from} to ${fault.to} took`, fault.forMs);
    case "partition":
      return fault.forMs === null ? null : lasting("a partition lasted", fault.forMs);
    case "crash": {
      const back = struckFaults.find(
        (other) => other.fault?.kind === "restart" && other.fault.node === fault.node && other.at >= at,
      );
      return back ? lasting(`${nodeOf(fault)} was down for`, (back.at - at) / 1000) : null;
    }
    default:
      return null;
  }
}

const nodeOf = ({ node }: Extract<Fault, { readonly node: unknown }>): string =>
  typeof node === "string" ? node : "a node";

const lasting = (words: string, forMs: number): LongFault => ({
  forMs,
  says: `Longest fault: ${words} ${groupDigits(Math.round(forMs))} ms.`,
});
