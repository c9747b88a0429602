import type { TracedFault, TracedOperation } from "@lightcone/diagrams/reports";
import { toJson } from "../cluster/wire.ts";

/** One line of Maelstrom's history, without its time. */
export type Entry = {
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly value: unknown;
  readonly node: string;
  readonly error?: string | readonly [name: string, text: string];
  readonly "final?"?: true;
};

export const maxHistoryBytes = 100 * 2 ** 20;

/** What the clients saw, by the clock of this process. */
export class History {
  readonly lines: string[] = [];
  readonly counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  /** The completed operations of each kind, and those of them that succeeded. */
  readonly kinds: Record<string, { sent: number; ok: number }> = {};
  /** In the order of their completion. */
  readonly operations: TracedOperation[] = [];
  readonly faults: TracedFault[] = [];
  bytes = 0;

  /** Returns the number of the entry's line. */
  add(entry: Entry, atMs: number): number {
    if (entry.type === "invoke") this.counts.invoke++;
    this.write(entry, atMs);
    return this.lines.length;
  }

  complete(f: string, operation: TracedOperation): void {
    const kind = (this.kinds[f] ??= { sent: 0, ok: 0 });
    kind.sent++;
    if (operation.type === "ok") kind.ok++;
    this.counts[operation.type]++;
    this.operations.push(operation);
  }

  startFault(fault: TracedFault): void {
    this.faults.push(fault);
    this.write(
      { process: "nemesis", type: "info", f: `start-${fault.kind}`, value: fault.groups },
      fault.sinceMs,
    );
  }

  stopFault(fault: TracedFault, atMs: number): void {
    fault.untilMs = atMs;
    this.write({ process: "nemesis", type: "info", f: `stop-${fault.kind}`, value: null }, atMs);
  }

  private write(entry: object, atMs: number): void {
    const line = toJson({ ...entry, time: Math.round(atMs * 1e6) });
    this.lines.push(line);
    this.bytes += Buffer.byteLength(line);
  }
}
