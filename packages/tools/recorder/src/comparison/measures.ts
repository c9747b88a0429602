/** Measures what the clients of one run saw. The same code measures real and simulated runs. */
import type { HistoryEvent } from "@lightcone/simulation";
import { type Call, castOf, memberOf, type Role, roles, writtenBy } from "../etcd/experiment.ts";
import type { Trial } from "./simulated.ts";

/** The phase in which a request was sent: before the fault, during it, or after it. */
export const phases = ["before", "during", "after"] as const;
/** One of `phases`. */
export type Phase = (typeof phases)[number];

/** A request and its end. Times are in milliseconds. */
export type Exchange = Pick<HistoryEvent, "kind" | "result"> & {
  readonly call: Call;
  readonly role: Role;
  readonly phase: Phase;
  readonly fromMs: number;
  readonly toMs: number;
};

/** The requests of a run, in the order in which they ended. */
export function exchangesOf({ history, observed }: Trial): readonly Exchange[] {
  const cast = castOf(observed.leaders.strike!.leader);
  const sentAt = new Map(history.filter(({ kind }) => kind === "invoke").map(({ id, at }) => [id, at]));
  return history
    .filter(({ kind }) => kind !== "invoke")
    .map(({ kind, result, client, id, operation, at }) => {
      const fromMs = sentAt.get(id)! / 1_000;
      const phase = fromMs < observed.strikeMs ? "before" : fromMs < observed.healMs ? "during" : "after";
      const role = roles.find((each) => cast[each] === memberOf(client))!;
      return { kind, result, call: operation as Call, role, phase, fromMs, toMs: at / 1_000 };
    });
}

const valueOf = ({ call }: Exchange) => writtenBy(call, true);
const hasWritten = ({ kind, call, result }: Exchange) => kind === "ok" && writtenBy(call, result) !== null;

/**
 * The acknowledged writes that a read has certainly missed: they ended before the read began, and began after the
 * write whose value it returned was acknowledged. A read with such a write is stale.
 */
export function missedBy(read: Exchange, all: readonly Exchange[]): readonly Exchange[] {
  if (read.call.f !== "read" || read.kind !== "ok") return [];
  const writes = all.filter((each) => each.call.key === read.call.key && hasWritten(each));
  const sinceMs =
    read.result === null ? -Infinity : writes.find((each) => valueOf(each) === read.result)?.toMs;
  return writes.filter(({ fromMs, toMs }) => sinceMs !== undefined && fromMs > sinceMs && toMs < read.fromMs);
}

/** Whether a write with an unknown outcome took effect, as a read or a compare-and-set has shown. */
const wasSeen = (write: Exchange, all: readonly Exchange[]): boolean =>
  all.some(
    ({ kind, call, result }) =>
      kind === "ok" && (call.f === "cas" && result === true ? call.from : result) === valueOf(write),
  );

/** A request counts as pending at the end of a fault if it has waited this long. Others were merely in flight. */
const waitingMs = 100;

/** Figures by name. Null: it never happened. */
export type Measures = ReadonlyMap<string, number | null>;

/** All figures of a run. A count that is 0 is left out. */
export function measure(trial: Trial): Measures {
  const all = exchangesOf(trial);
  const { strikeMs, healMs, leaders } = trial.observed;
  const measures = new Map<string, number | null>();
  const count = (name: string) => measures.set(name, (measures.get(name) ?? 0) + 1);

  for (const exchange of all) {
    const { phase, role, kind, call, result, fromMs, toMs } = exchange;
    const where = `${phase}, ${role}`;
    const outcome = kind === "ok" ? "ok" : String(result).replace("etcdserver: ", "");
    count(`${where}: ${call.f === "read" ? "reads" : "writes"} ${outcome}`);
    const missed = missedBy(exchange, all);
    if (missed.length > 0) count(`${where}: stale reads`);
    if (missed.some((write) => write.role === role))
      count(`${where}: reads that miss a write of this member`);
    if (kind === "info" && call.f !== "read" && wasSeen(exchange, all))
      count(`${where}: unknown writes seen later`);
    if (phase === "during" && toMs > healMs && fromMs < healMs - waitingMs)
      count(`${where}: pending at the end, then ${outcome}`);
  }

  for (const role of roles) {
    const writes = all.filter((each) => each.role === role && each.call.f !== "read" && each.kind === "ok");
    const during = writes.find(({ phase, toMs }) => phase === "during" && toMs < healMs);
    const after = writes.find(({ toMs }) => toMs > healMs);
    measures.set(
      `during, ${role}: ms until a write succeeds`,
      during ? Math.round(during.toMs - strikeMs) : null,
    );
    measures.set(`after, ${role}: ms until a write succeeds`, after ? Math.round(after.toMs - healMs) : null);
  }

  const terms = [leaders.start, leaders.strike, leaders.heal, leaders.end].map((each) => each?.term);
  phases.forEach((phase, i) => {
    if (terms[i] !== terms[i + 1]) count(`${phase}, cluster: a new election`);
  });
  return measures;
}
