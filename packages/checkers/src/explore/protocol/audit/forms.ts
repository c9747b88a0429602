import type { NodeView } from "@lightcone/simulation";
import { Forms } from "../../table/forms.ts";
import { absent } from "../../table/pair-table.ts";
import { hashOfText } from "../../table/text-hash.ts";
import type { ClientEvent } from "../participants/apply-effects.ts";
import { attempt } from "../reduction/attempt.ts";
import { extended } from "../worlds/histories.ts";
import { withNodes } from "../worlds/monitors.ts";
import type { Universe } from "../worlds/universe.ts";
import { haveSameMembers, outcomeOf } from "./outcomes.ts";

/** A call that the search has cached: the forms of each argument, and whether these forms give the cached result. */
type Call = {
  readonly forms: readonly (readonly unknown[])[];
  agrees(picked: never): boolean;
};

const call = <Picked extends readonly unknown[]>(
  forms: { readonly [I in keyof Picked]: readonly Picked[I][] },
  agrees: (picked: Picked) => boolean,
): Call => ({ forms, agrees });

/** A record with n keys can have n! forms. The audit ends after this many calls, plus two for each one of the search. */
const leastCalls = 50_000;

const partsOf = ({ cache: { situations, messages }, monitors, histories }: Universe) =>
  [situations, messages.envelopes, monitors.memories, histories.all] as const;

/** The number of forms that the search has met but not used. */
export const otherForms = (universe: Universe): number =>
  partsOf(universe).reduce((sum, { forms }) => sum + forms.size, 0);

/** For each part, the two words of its identity and a hash of its form. */
export const formsDigest = (universe: Universe): number[] =>
  partsOf(universe).flatMap((part) =>
    ("all" in part ? part.all : part.values).flatMap((_, number) => [
      part.low[number]!,
      part.high[number]!,
      hashOfText(part.forms.textOf(number))[0],
    ]),
  );

/**
 * A search uses one form of each value (see `table/forms.ts`). That is right if the other forms behave in the same way.
 * So this audit repeats the calls of the search with the other forms, and with those that result from them.
 */
export class FormsAudit {
  private readonly universe: Universe;
  /** By transition. */
  private readonly clientEvents: Forms<readonly ClientEvent[]>;

  constructor(universe: Universe) {
    this.universe = universe;
    this.clientEvents = new Forms(
      (code) => universe.cache.transitions.list[code]!.branch?.clientEvents ?? [],
    );
  }

  /** An error means that forms matter. If a run can cause it, the search that keeps them apart reports it. */
  check(): "forms matter" | "forms do not matter" | "too many forms" {
    return otherForms(this.universe) === 0
      ? "forms do not matter"
      : attempt(() => this.repeatCalls(), "forms matter");
  }

  /** Each pass tries twice as many combinations for every call, so that no call uses up the budget of the others. */
  private repeatCalls(): ReturnType<FormsAudit["check"]> {
    const size = () => otherForms(this.universe) + this.clientEvents.size;
    const tried = new Map<number, Set<string>>();
    for (let width = 4, repeated = 0; ; width *= 2) {
      const before = size();
      let calls = 0;
      let isCut = false;
      for (const { forms, agrees } of this.calls()) {
        calls++;
        if (forms.every(({ length }) => length === 1)) continue;
        const done = tried.get(calls) ?? new Set();
        tried.set(calls, done);
        for (const indexes of combinations(forms.map(({ length }) => length))) {
          if (done.has(indexes.join())) continue;
          if (done.size >= width) {
            isCut = true;
            break;
          }
          done.add(indexes.join());
          repeated++;
          if (!agrees(indexes.map((index, i) => forms[i]![index]) as never)) return "forms matter";
        }
      }
      if (!isCut && size() === before) return "forms do not matter";
      if (repeated > leastCalls + 2 * calls) return "too many forms";
    }
  }

  /** Always in the same order. */
  private *calls(): Generator<Call> {
    yield* this.handlerCalls();
    yield* this.propertyCalls();
    yield* this.monitorCalls();
    yield* this.historyCalls();
  }

  private *handlerCalls(): Generator<Call> {
    const { universe } = this;
    const { cache } = universe;
    const { situations, messages, transitions } = cache;
    for (const [situation, item, group] of cache.groups()) {
      const ticked = item === absent ? situations.ticked.get(situation) : undefined;
      const envelopes = item === absent ? [undefined] : messages.envelopes.forms.of(messages.first[item]!);
      yield call([situations.forms.of(situation), envelopes], ([form, envelope]) => {
        if (ticked !== undefined && situations.computeTick(form) !== ticked) return false;
        const entries = envelope
          ? cache.computeArrivals(situation, item, form, envelope)
          : cache.computeSpontaneous(situation, form);
        const expected = transitions.membersOf(group).map((transition) => outcomeOf(universe, transition));
        const actual = entries.map(({ transition }) => outcomeOf(universe, transition));
        if (!haveSameMembers(expected, actual)) return false;
        entries.forEach(({ transition: { branch } }, i) =>
          this.clientEvents.add(
            transitions.starts[group]! + expected.indexOf(actual[i]!),
            branch?.clientEvents ?? [],
          ),
        );
        return true;
      });
    }
  }

  private *propertyCalls(): Generator<Call> {
    const { evaluations, plan } = this.universe;
    const goals = Object.values(plan.liveness ? (plan.protocol.eventually ?? {}) : {});
    for (const [number, evaluation] of evaluations.all.entries())
      yield call(this.nodeForms(number), (nodes) => {
        if (evaluations.look(nodes) !== evaluation) return false;
        const usual = evaluations.nodesIn(evaluations.situationsOf(number));
        return !evaluation.isWithin || goals.every(({ holds }) => holds(nodes) === holds(usual));
      });
  }

  private *monitorCalls(): Generator<Call> {
    const { monitors, cache } = this.universe;
    const { forms, values } = monitors.memories;
    for (const { memory, transition, evaluation, after } of monitors.taken()) {
      const { cause, branch } = cache.transitions.list[transition]!;
      const envelopes = "envelope" in cause ? cache.messages.envelopes.forms.of(cause.envelope) : [undefined];
      yield call(
        [forms.of(memory), envelopes, ...this.nodeForms(evaluation)],
        ([before, envelope, ...nodes]) => {
          const events = branch!.events.map((event, i) =>
            envelope && i === 0 ? { ...event, cause: envelope.message } : event,
          );
          return monitors.afterEvents(memory, withNodes(events, nodes), before) === after;
        },
      );
    }
    for (const memory of values.keys())
      yield call([forms.of(memory)], ([form]) => monitors.brokenIn(form) === monitors.broken(memory));
  }

  private *historyCalls(): Generator<Call> {
    const { histories } = this.universe;
    const { all } = histories;
    for (const [history, transition, after] of [...histories.afterTransitions.entries()].sort(
      (a, b) => a[0] - b[0],
    ))
      yield call(
        [all.forms.of(history), this.clientEvents.of(transition)],
        ([before, events]) => all.number(events.reduce(extended, before)) === after,
      );
    for (const history of all.values.keys())
      yield call([all.forms.of(history)], ([form]) => histories.brokenIn(form) === histories.broken(history));
  }

  /** For each correct node of an evaluation, the forms of its state. */
  private nodeForms(evaluation: number): (readonly NodeView<never>[])[] {
    const { evaluations, cache } = this.universe;
    const slots = evaluations.situationsOf(evaluation);
    return evaluations.watched.map((place) => cache.situations.views.of(slots[place]!));
  }
}

/** All lists of indexes below these sizes, except the one with only zeros. Lists with a smaller sum come first. */
function* combinations(sizes: readonly number[]): Generator<readonly number[]> {
  const queue = [{ indexes: sizes.map(() => 0), from: 0 }];
  for (const { indexes, from } of queue)
    for (let i = from; i < sizes.length; i++) {
      if (indexes[i]! + 1 === sizes[i]) continue;
      const next = indexes.with(i, indexes[i]! + 1);
      queue.push({ indexes: next, from: i });
      yield next;
    }
}
