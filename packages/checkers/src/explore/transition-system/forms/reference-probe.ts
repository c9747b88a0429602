import { absent, PairTable } from "../../table/pair-table.ts";
import { StructuralHash } from "../structural-hash.ts";
import type { TransitionSystem } from "../transition-system.ts";
import { containersIn, copyOf, FormWriter, isContainer } from "./form-writer.ts";

/** Looks at some states for signs that a model compares objects with `===`. */
export class ReferenceProbe<State> {
  /** Whether a copy of a state had other successors, or a constant has a double with equal data. */
  isSuspicious = false;
  /** Whether two equal states shared their objects in different ways. That is common, and mostly harmless. */
  sawOtherSharing = false;
  private readonly system: TransitionSystem<State>;
  private readonly successorsOf: (state: State) => State[];
  private readonly writer = new FormWriter();
  private readonly hash = new StructuralHash();
  /** The constants and the parts of the first initial state, by their data. */
  private readonly constants = new Map<string, object>();
  /** The hash of each state's form, by that of its data. */
  private readonly forms = new PairTable();

  constructor(system: TransitionSystem<State>, successorsOf: (state: State) => State[]) {
    this.system = system;
    this.successorsOf = successorsOf;
    for (const part of containersIn(system.initial[0])) this.constants.set(this.keyOf(part), part);
  }

  probe(state: State, successors: readonly State[], notesSharing: boolean): void {
    if (this.isSuspicious || !isContainer(state)) return;
    try {
      const ofCopy = this.successorsOf(copyOf(state));
      if (this.keyOf(successors) !== this.keyOf(ofCopy)) this.isSuspicious = true;
      for (const constant of this.writer.addConstants(successors, ofCopy)) this.noteConstant(constant);
      if (notesSharing) for (const one of [state, ...successors]) this.noteSharing(one);
    } catch {
      this.isSuspicious = true; // `next` fails on the copy, but not on the state
    }
  }

  private noteConstant(constant: object): void {
    if (Array.isArray(constant) && constant.length === 0) return;
    const key = this.keyOf(constant);
    // Decoding makes a double of every constant.
    if (this.system.decode || (this.constants.get(key) ?? constant) !== constant) this.isSuspicious = true;
    this.constants.set(key, constant);
  }

  private noteSharing(state: State): void {
    const { hash, forms } = this;
    if (this.sawOtherSharing || !hash.take(state)) return;
    const { low, high } = hash;
    hash.take(this.writer.textOf(state));
    const known = forms.get(low, high);
    if (known === absent) forms.set(low, high, hash.low >>> 1);
    else this.sawOtherSharing = known !== hash.low >>> 1;
  }

  private keyOf(value: unknown): string {
    return this.hash.take(value) ? `${this.hash.low} ${this.hash.high}` : "";
  }
}
