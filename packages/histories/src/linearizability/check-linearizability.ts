import type { HistoryEvent, Meter } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { withConflict } from "../explanation/conflict.ts";
import { type Operation, operationsOf } from "../history/operation.ts";
import { type AnySpecification, checkSpecification } from "../specifications/specification.ts";
import { Allowance, type Limit } from "./allowance.ts";
import { evidenceOf } from "./evidence.ts";
import { type Part, partsOf } from "./parts.ts";
import { type Placement, type Search, searchFor } from "./search.ts";
import { Transitions } from "./transitions.ts";
import { decideUnique } from "./unique-values.ts";
import type { Verdict } from "./verdict.ts";

/**
 * Checks whether a history is linearizable (Herlihy & Wing 1990): whether each operation can be given a moment between
 * its invocation and its response at which it took effect, so that the object behaved as specified. The order of the
 * history's events counts, not their times. An operation that ended as `info`, or not at all, may have taken effect at
 * any time after its invocation, or never. One that ended as `fail` did not take effect.
 *
 * The parts of the object (`partition`) are searched in turn, each a little longer than in the previous round, so a
 * part whose search explodes does not hide a violation in another part. The limit bounds the memory.
 *
 * Throws a `Mistake` if the events are not a history or an operation does not belong to the object. The search reports
 * each configuration that it keeps to the host's `meter`.
 *
 * @example
 * const stale = historyOf([
 *   { client: "Ann", operation: { f: "write", value: 1 }, from: 0, to: 10 },
 *   { client: "Ann", operation: { f: "write", value: 2 }, from: 12, to: 20 },
 *   { client: "Bob", operation: { f: "read" }, result: 1, from: 25, to: 30 },
 * ]);
 * ({ history: stale, verdict: checkLinearizability(register, stale) });
 */
export function checkLinearizability(
  specification: AnySpecification,
  history: readonly HistoryEvent[],
  options: { readonly limit?: Limit } = {},
  meter: Meter | null = null,
): Verdict {
  const { limit = {} } = checkedOptions("checkLinearizability", options, {
    limit: { configurations: "any", megabytes: "any" },
  });
  checkSpecification(specification);
  const operations = operationsOf(history);
  const verdict = checkOperations(specification, operations, limit, meter);
  return withConflict(verdict, specification, operations, history);
}

const FIRST_SLICE = 256;

export function checkOperations(
  specification: AnySpecification,
  operations: readonly Operation[],
  limit: Limit,
  meter: Meter | null,
): Verdict {
  const allowance = new Allowance(limit, meter);
  const transitions = new Transitions(specification);
  const done: (readonly Placement[])[] = [];
  const searched: Part[] = [];
  for (const part of partsOf(specification, operations)) {
    const decision = decideUnique(specification, part.operations);
    if (decision === null) searched.push(part);
    else if (decision.kind === "ok") done.push(decision.linearization);
    else return { kind: "illegal", evidence: evidenceOf(specification, part, decision, transitions, meter) };
  }
  let open: { readonly part: Part; search: Search | null }[] = searched.map((part) => ({
    part,
    search: null,
  }));
  let counted = 0; // bytes of the transition table that were already taken from the allowance
  for (let slice = FIRST_SLICE; open.length > 0; slice *= 2) {
    for (const each of open) {
      const { part } = each;
      // created when needed: most parts are done in their first slice
      const search = (each.search ??= searchFor(specification, part.operations, transitions, allowance));
      const state = search.run(slice);
      if (state === "illegal")
        return { kind: "illegal", evidence: evidenceOf(specification, part, search, transitions, meter) };
      if (state === "ok") {
        done.push(search.linearization());
        search.release();
      }
      allowance.takeBytes(transitions.bytes - counted);
      counted = transitions.bytes;
      if (allowance.hit !== null) return unknown(allowance.hit);
    }
    open = open.filter(({ search }) => search?.state === "searching");
  }
  return { kind: "ok", linearization: merged(done) };
}

function unknown(limit: NonNullable<Allowance["hit"]>): Verdict {
  const { name, value } = limit;
  const why = `The search stopped at its limit of ${value} ${name}: raise limit.${name}, or check a shorter history.`;
  return { kind: "unknown", limit, why };
}

/**
 * One order for all parts. Within a part, each operation takes effect as early as its order allows, at an invocation.
 * Sorting by these moments respects both the order within each part and time.
 */
function merged(parts: readonly (readonly Placement[])[]): readonly Placement[] {
  if (parts.length === 1) return parts[0]!;
  const all = parts.flatMap((placements) => {
    let moment = 0;
    return placements.map((placement) => {
      moment = Math.max(moment, placement.operation.invoked);
      return { placement, moment };
    });
  });
  return all.sort((a, b) => a.moment - b.moment).map(({ placement }) => placement);
}
