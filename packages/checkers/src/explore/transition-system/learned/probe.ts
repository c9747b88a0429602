import type { Transition, TransitionSystem } from "../transition-system.ts";
import { transitionsFrom } from "../transitions-from.ts";
import { copyOf, type Fields } from "./records.ts";

/** The result of calling `next` with tripwires in place of some fields. */
export type Probe =
  | { readonly kind: "reads"; readonly field: number }
  | { readonly kind: "passes" }
  | { readonly kind: "fails" };

/** Thrown by a tripwire. It is not an `Error`, because collecting a stack trace takes longer than most calls of `next`. */
const tripped = Object.freeze({ message: "The search is finding out which fields next reads." });

const traps = Object.getOwnPropertyNames(Reflect);

const withGetter = (shell: object, get: () => never): object =>
  Object.defineProperty(shell, "tripwire", { get, enumerable: true });

/**
 * Finds out whether `next` looks into fields of a state. Reading the field itself says nothing, because `{ ...state }`
 * and destructuring read all of them. So the value is replaced by a tripwire, which throws when code looks inside.
 */
export class Prober {
  private readonly system: TransitionSystem<unknown>;
  private readonly keys: readonly string[];
  /** For each field: the handler of its proxies, and its decoys for a list and for a record. */
  private readonly handlers: readonly ProxyHandler<object>[];
  private readonly decoys: readonly { readonly list: object; readonly record: object }[];
  /** The field whose tripwire was touched first, even if `next` caught the exception. */
  private read: number | null = null;

  constructor(system: TransitionSystem<unknown>, keys: readonly string[]) {
    this.system = system;
    this.keys = keys;
    const trips = keys.map((_, field) => () => {
      this.read ??= field;
      throw tripped;
    });
    this.handlers = trips.map((trip) => Object.fromEntries(traps.map((trap) => [trap, trip])));
    this.decoys = trips.map((get) => ({ list: withGetter([], get), record: withGetter({}, get) }));
  }

  /**
   * Calls `next` with tripwires in the `hidden` fields. If it touches none, `keep` gets the state with its tripwires
   * and the transitions, and may refuse them. A tripwire that was moved or nested trips when `keep` reads it.
   *
   * A proxy notices everything but `structuredClone`, which throws an exception that `next` might catch. So a second
   * call gets decoys: ordinary objects with a getter, which a clone has to call. That call also reveals successors that
   * are constants, which a row cannot represent. Tripwires are new each time, because `next` may cache by reference.
   */
  probe(
    state: Fields,
    hidden: number,
    keep: (given: Fields, transitions: readonly Transition<unknown>[]) => boolean,
  ): Probe {
    this.read = null;
    let isKept = false;
    try {
      const given = this.wired(
        state,
        hidden,
        (isList, field) => new Proxy(isList ? [] : {}, this.handlers[field]!),
      );
      const transitions = transitionsFrom(this.system, copyOf(given)); // in case `next` assigns to it
      if (this.read === null && this.isRepeatable(state, hidden, transitions))
        isKept = keep(given, transitions);
    } catch {
      // If the exception is not ours, the call with the real state throws it again.
    }
    if (this.read !== null) return { kind: "reads", field: this.read };
    return { kind: isKept ? "passes" : "fails" };
  }

  private isRepeatable(state: Fields, hidden: number, transitions: readonly Transition<unknown>[]): boolean {
    const decoys = this.wired(state, hidden, (isList, field) =>
      isList ? this.decoys[field]!.list : this.decoys[field]!.record,
    );
    const again = transitionsFrom(this.system, decoys);
    return (
      this.read === null &&
      again.length === transitions.length &&
      again.every(({ state: after }, step) => after !== transitions[step]!.state)
    );
  }

  /** A tripwire for a list is a list, because `Array.isArray` passes through a proxy unnoticed. */
  private wired(state: Fields, hidden: number, tripwire: (isList: boolean, field: number) => object): Fields {
    const given: Record<string, unknown> = copyOf(state);
    this.keys.forEach((key, field) => {
      if ((hidden >> field) & 1) given[key] = tripwire(Array.isArray(state[key]), field);
    });
    return given;
  }
}
