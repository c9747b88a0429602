/** What the generators know about the answer: the numbers in its code, and the timers and the links of its runs so far. */
import { roundWait } from "@lightcone/base";
import type { Dice } from "./dice.ts";
import type { Played } from "./play.ts";
import { type Link, mayStrike } from "./saboteur.ts";
import { type Blow, FAULT_KINDS } from "./scenario.ts";
import type { Scene } from "./stage.ts";
import { Troubles } from "./troubles.ts";

/** A kind of fault, with a link whose messages can set it off. */
export type Target = Omit<Blow, "ms"> & { readonly link: string };

/** While nothing else happens, an endless timer may cost about this many events in one gap or fault. Rarely, it may cost far more. */
const BACKGROUND = { usual: 15, long: 200, most: 4_000 };

/** Heartbeats and polling down to this interval get shorter waits. Faster ones use up the answer's events instead. */
const FASTEST_PACE_MS = 10;

/** Code polls if it repeats a timer or a call more often than this for each customer. */
const POLLS = 100;

/** The shares of the spans that end just after, and just before, a time that the code knows. */
const AIM = { after: 0.4, before: 0.1 };

export class Knowledge {
  readonly numbers: readonly number[];
  readonly targets: Target[] = [];
  readonly troubles = new Troubles();
  private readonly timers: number[] = [];
  private readonly links = new Set<string>();
  private readonly scene: Scene;
  /** The time between two events of an endless timer. */
  private readonly paceMs: number;
  /** The time between two polls of a customer's request while a fault holds it up. */
  private pollMs = Infinity;

  constructor(scene: Scene, numbers: readonly number[], paceMs: number) {
    this.scene = scene;
    this.numbers = numbers;
    this.paceMs = Math.max(FASTEST_PACE_MS, paceMs);
  }

  learn(played: Played): void {
    const { saboteur, scenario, untilMs } = played;
    this.troubles.learn(played);
    const { repeats } = saboteur.activity;
    const { length } = scenario.customers;
    if (length > 0 && repeats > POLLS * length && saboteur.totalMs > 0) {
      const paceMs = (Math.min(untilMs, saboteur.totalMs) * length) / repeats;
      this.pollMs = Math.min(this.pollMs, Math.max(FASTEST_PACE_MS, paceMs));
    }
    for (const ms of saboteur.activity.timers.keys()) {
      const rounded = roundWait(ms);
      if (!this.timers.includes(rounded)) this.timers.push(rounded);
    }
    for (const [name, link] of saboteur.links) if (!this.links.has(name)) this.addLink(name, link);
  }

  /** A long gap or fault that many scenarios can afford. */
  get longSpanMs(): number {
    return Math.ceil(this.paceMs * BACKGROUND.long);
  }

  /** The longest gap or fault that the next scenario can afford. */
  drawAffordableMs(dice: Dice): number {
    return Math.ceil(this.paceMs * drawBackground(dice));
  }

  /** The longest fault that a scenario can afford if all its customers poll meanwhile. */
  drawAffordableFaultMs(dice: Dice, customers: number): number {
    return Math.ceil((this.pollMs * drawBackground(dice)) / customers);
  }

  /** The same without the rare long ones. */
  measureUsualFaultMs(customers: number): number {
    return Math.ceil((this.pollMs * BACKGROUND.usual) / customers);
  }

  /** A time from 1 to `mostMs`. It is often just longer than a timer or a number of the code, and sometimes just shorter. */
  drawSpan(dice: Dice, mostMs: number): number {
    const known = dice.choose(this.timers, this.numbers).filter((ms) => ms >= 10 && ms < mostMs);
    const roll = dice.fraction();
    const aimed =
      roll < AIM.after || (roll < AIM.after + AIM.before && known.length > 0)
        ? dice.chooseFrom(known)
        : undefined;
    const clamp = (ms: number) => Math.max(1, Math.min(mostMs, ms));
    if (aimed === undefined) return clamp(dice.upTo(mostMs));
    if (roll < AIM.after) return clamp(Math.ceil(aimed) + 1 + dice.upTo(100));
    // A call that is this late still gets its answer in time.
    return clamp(Math.floor(aimed - 2 * this.scene.latencyMs[1]) - 1);
  }

  /** One of the longer times of the code, if it has any. */
  drawLifetime(dice: Dice, mostMs: number): number {
    const known = [...this.timers, ...this.numbers].filter((ms) => ms >= 500 && ms <= mostMs);
    return dice.chooseFrom(known) ?? this.drawSpan(dice, mostMs);
  }

  /** A count that is just larger than a number of the code; undefined if none is small enough. */
  drawCount(dice: Dice, most: number): number | undefined {
    const count = dice.chooseFrom(
      this.numbers.filter((one) => Number.isInteger(one) && one >= 3 && one < most),
    );
    return count && Math.min(most, count + dice.choose(1, 2, count));
  }

  private addLink(name: string, link: Link): void {
    const { limits } = this.scene;
    this.links.add(name);
    for (const kind of FAULT_KINDS) {
      const limit = limits[kind];
      if (limit === undefined) continue;
      const blows = "nodes" in limit ? limit.nodes.map((node) => ({ kind, node })) : [{ kind }];
      for (const blow of blows) if (mayStrike(limits, blow, link)) this.targets.push({ ...blow, link: name });
    }
  }
}

const drawBackground = (dice: Dice): number => Math.min(BACKGROUND.most, BACKGROUND.usual / dice.fraction());
