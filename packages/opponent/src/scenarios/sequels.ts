/** Generates scenarios that repeat an earlier trouble up to some moment, and go on with further faults, further customers, or both. */
import { Dice } from "./dice.ts";
import type { Knowledge } from "./knowledge.ts";
import { listUnusualPicks, PLAIN_PICKS } from "./picks.ts";
import type { ScenarioGenerator } from "./play.ts";
import {
  type Customer,
  findLongestMs,
  type Picks,
  type Scenario,
  type Storm,
  type Strike,
} from "./scenario.ts";
import type { Scene } from "./stage.ts";
import type { Trouble } from "./troubles.ts";

const MOST_NEWCOMERS = 4;

/** The most faults that a sequel adds. */
const LONGEST_BURST = 8;

type Addition = "faults" | "customers" | "both";

export function* generateSequels(scene: Scene, knowledge: Knowledge, seed: number): ScenarioGenerator {
  const dice = new Dice(seed, "sequels");
  const variants = listUnusualPicks(scene);
  for (let trouble = knowledge.troubles.draw(dice); trouble; trouble = knowledge.troubles.draw(dice))
    yield new Sequel(scene, knowledge, dice, trouble).invent(variants);
}

class Sequel {
  private readonly scene: Scene;
  private readonly knowledge: Knowledge;
  private readonly dice: Dice;
  private readonly trouble: Trouble;
  private readonly affordableMs: number;

  constructor(scene: Scene, knowledge: Knowledge, dice: Dice, trouble: Trouble) {
    this.scene = scene;
    this.knowledge = knowledge;
    this.dice = dice;
    this.trouble = trouble;
    this.affordableMs = knowledge.drawAffordableMs(dice);
  }

  invent(variants: readonly Picks[]): Scenario {
    const { scenario, arrivalsMs, strikesMs } = this.trouble;
    const adds =
      this.scene.mostCustomers > 1 ? this.dice.choose<Addition>("faults", "customers", "both") : "faults";
    const atMs = this.drawMoment(adds);
    const strikes = scenario.strikes.filter((_, place) => strikesMs[place]! <= atMs);
    const earlier = scenario.customers
      .filter((_, turn) => adds === "faults" || arrivalsMs[turn]! <= atMs)
      .map(({ isProbe: _isProbe, ...customer }) => customer);
    return {
      ...scenario,
      customers:
        adds === "faults" ? earlier : this.addCustomers(earlier, atMs, this.chooseNewcomers(adds, variants)),
      strikes,
      storms: adds === "customers" ? [] : this.inventStorm(atMs, strikes),
    };
  }

  /** Faults mostly hit the recovery. Customers also come while a timeout is about to fire, just after it, or after a rest. */
  private drawMoment(adds: Addition): number {
    const { scene, knowledge, dice } = this;
    const { fault, timeoutsMs } = this.trouble;
    const endMs = Math.ceil(fault.atMs + fault.ms) + 1;
    const dueMs = dice.choose(timeoutsMs.at(-1), dice.chooseFrom(timeoutsMs));
    const beforeMs = dueMs === undefined ? endMs : Math.max(0, Math.floor(dueMs - scene.latencyMs[1]) - 1);
    const afterMs = dueMs === undefined ? endMs : Math.ceil(dueMs);
    if (adds === "faults") return dice.choose(endMs, endMs, endMs, beforeMs);
    const restMs = knowledge.drawSpan(dice, Math.min(scene.longestGapMs, this.affordableMs));
    return adds === "both"
      ? endMs + dice.choose(0, restMs)
      : dice.choose(beforeMs, beforeMs, afterMs, endMs + restMs);
  }

  /** Faults are rare, so several different customers meet them. The plain one comes last, because the others often refer to the one before them. */
  private chooseNewcomers(adds: Addition, variants: readonly Picks[]): Picks[] {
    const { dice } = this;
    const all = [...dice.shuffle(variants), PLAIN_PICKS].slice(0, MOST_NEWCOMERS);
    return adds === "both" && dice.chance(0.7) ? all : [dice.choose(PLAIN_PICKS, all[0]!)];
  }

  private addCustomers(earlier: readonly Customer[], atMs: number, newcomers: readonly Picks[]): Customer[] {
    const { mostCustomers } = this.scene;
    const customers = earlier.slice(0, mostCustomers - 1);
    const wave = (customers.at(-1)?.wave ?? -1) + 1;
    const gapMs = atMs - (this.trouble.arrivalsMs[customers.length - 1] ?? 0);
    for (const [turn, picks] of newcomers.slice(0, mostCustomers - customers.length).entries()) {
      const id = findFreeId(customers);
      customers.push({
        number: customers.length,
        wave: wave + turn,
        id,
        gapMs: turn === 0 ? gapMs : 0,
        picks,
      });
    }
    return customers;
  }

  /** It prefers another kind of fault, since chance often repeats one kind. */
  private inventStorm(fromMs: number, strikes: readonly Strike[]): Storm[] {
    const { knowledge, dice, trouble } = this;
    const { limits } = this.scene;
    const left = knowledge.targets.filter(
      ({ kind }) =>
        strikes.filter((strike) => strike.kind === kind).length < (limits[kind]!.times ?? Infinity),
    );
    const others = left.filter(({ kind }) => kind !== trouble.fault.kind);
    const target = dice.chooseFrom(others.length > 0 && dice.chance(0.6) ? others : left);
    if (target === undefined) return [];
    const mostMs = Math.min(findLongestMs(limits, target.kind), this.affordableMs);
    const ms = dice.choose(mostMs, knowledge.drawSpan(dice, mostMs));
    const loses = target.kind === "crash" ? dice.choose<Storm["loses"]>(undefined, [0], "all") : undefined;
    const times = dice.choose(1, LONGEST_BURST, LONGEST_BURST);
    const storm = { ...target, ...(loses && { loses }), link: dice.choose(undefined, target.link) };
    return [
      {
        ...storm,
        after: 0,
        fromMs,
        skip: dice.choose(0, 0, 0, dice.below(4)),
        share: 1,
        times,
        drawMs: () => ms,
      },
    ];
  }
}

function findFreeId(customers: readonly Customer[]): string {
  const taken = new Set(customers.map(({ id }) => id));
  let number = customers.length + 1;
  while (taken.has(String(number))) number++;
  return String(number);
}
