import { type NodeView } from "@lightcone/simulation";
import { Interner } from "../../table/interner.ts";
import type { Participant } from "../plan/membership.ts";
import { withoutRepeats } from "./disk.ts";
import { afterTick, isDue, type Local } from "./local.ts";
import { situationText } from "./situation-text.ts";

export type Situation = {
  readonly participant: Participant;
  readonly local: Local;
  /** The node, as properties see it. */
  readonly view: NodeView<never>;
  /** Whether the participant must act before the next tick. */
  readonly isDue: boolean;
};

/** Numbers the situations of all participants. Situations of one participant with the same future share a number. */
export class Situations {
  private readonly interner = new Interner<Situation>("situation");
  private readonly ticked = new Map<number, number>();
  private readonly areSymmetric: boolean;

  constructor(areSymmetric: boolean) {
    this.areSymmetric = areSymmetric;
  }

  get all(): readonly Situation[] {
    return this.interner.values;
  }

  get low(): Int32Array {
    return this.interner.low;
  }

  get high(): Int32Array {
    return this.interner.high;
  }

  get bytes(): number {
    return this.interner.bytes;
  }

  number(participant: Participant, given: Local): number {
    const local = withoutRepeats(given);
    const view = Object.freeze({ id: participant.name, up: local.up, state: local.state as never });
    const text = `${participant.place} ${situationText(local, this.areSymmetric)}`;
    return this.interner.number({ participant, local, view, isDue: isDue(local) }, text);
  }

  /** The situation one tick later. */
  afterTick(number: number): number {
    const known = this.ticked.get(number);
    if (known !== undefined) return known;
    const { participant, local } = this.all[number]!;
    const after = this.number(participant, afterTick(local));
    this.ticked.set(number, after);
    return after;
  }
}
