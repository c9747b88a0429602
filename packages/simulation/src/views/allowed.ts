import type { ReadOptions } from "../engine/options.ts";
import { makesFaulty } from "../faults/legality.ts";
import { check, count, flag, listOf, orAbsent, orNull, record, text } from "../values/shape.ts";

/** The faults that a model allows, as far as the menus of a scene need to know. The simulator checks each fault again. */
export type Allowed = {
  readonly crash: boolean;
  readonly restart: boolean;
  readonly lose: boolean;
  /** The longest delay of a message; null if there is no bound. */
  readonly delayMs: number | null;
  /** Under partial synchrony, a message arrives within `deltaMs` of `gstMs`, or of its sending if that is later. */
  readonly lateBound?: { readonly gstMs: number; readonly deltaMs: number };
  /** How many nodes may fail. If nodes restart, it is how many may be down at once. */
  readonly f?: number;
  /** The nodes that count toward `f` even while they run: Byzantine nodes, and those that a planned fault names. */
  readonly faulty?: readonly string[];
};

const time = check<number>(Number.isFinite, "a time");

export const readAllowed = record<Allowed>({
  crash: flag,
  restart: flag,
  lose: flag,
  delayMs: orNull(time),
  lateBound: orAbsent(record<NonNullable<Allowed["lateBound"]>>({ gstMs: time, deltaMs: time })),
  f: orAbsent(count),
  faulty: orAbsent(listOf(text)),
});

export function allowedBy({ model: { failures, links, timing }, faults, byzantine }: ReadOptions): Allowed {
  const restart = failures.kind === "crashRecovery";
  const named = faults.filter(makesFaulty).map((fault) => "node" in fault && fault.node);
  const faulty = [
    ...new Set([...Object.keys(byzantine), ...named.filter((node) => typeof node === "string")]),
  ];
  return {
    crash: failures.kind !== "none",
    restart,
    lose: links.loss !== null,
    delayMs: timing.kind === "synchronous" ? timing.deltaMs : null,
    ...(timing.kind === "partiallySynchronous" && {
      lateBound: { gstMs: timing.of === "nodes" ? 0 : timing.gstMs, deltaMs: timing.deltaMs },
    }),
    ...(failures.kind !== "none" && { f: failures.f }),
    ...(!restart && faulty.length > 0 && { faulty }),
  };
}
