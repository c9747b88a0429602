/**
 * Generates races. One customer is held up by a fault, or leaves something behind that expires. Others, who differ from
 * the plain one in a fact or two, come right behind her, in the middle of that time, and at its end.
 */
import { type Arrival, createPlainScenario, joinWaves } from "./customers.ts";
import { Dice } from "./dice.ts";
import type { Knowledge } from "./knowledge.ts";
import { listUnusualPicks, PLAIN_PICKS } from "./picks.ts";
import { findLongestMs, type Picks, type Scenario, type Storm } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** A request rarely has more messages than this. */
const MESSAGES = 8;

const MOST_RIVALS = 5;

export function* generateRaces(scene: Scene, knowledge: Knowledge, seed: number): Generator<Scenario> {
  const dice = new Dice(seed, "races");
  const variants = [PLAIN_PICKS, ...listUnusualPicks(scene)];
  const firsts = variants.flatMap((picks, place) => (place < 2 ? [picks] : [PLAIN_PICKS, picks]));
  while (true)
    for (const first of firsts)
      for (const skip of dice.shuffle([...Array(MESSAGES).keys()]))
        yield new Race(scene, knowledge, dice, variants).invent(first, skip);
}

class Race {
  private readonly scene: Scene;
  private readonly knowledge: Knowledge;
  private readonly dice: Dice;
  private readonly variants: readonly Picks[];
  private readonly arrivals: Arrival[] = [];
  private nowMs = 0;

  constructor(scene: Scene, knowledge: Knowledge, dice: Dice, variants: readonly Picks[]) {
    this.scene = scene;
    this.knowledge = knowledge;
    this.dice = dice;
    this.variants = variants;
  }

  invent(first: Picks, skip: number): Scenario {
    const { scene, dice, variants } = this;
    const later = dice.choose(PLAIN_PICKS, PLAIN_PICKS, first, dice.chooseFrom(variants)!);
    const storms = dice.chance(0.85) ? this.inventStorm(0, skip) : [];
    const faultMs = storms[0]?.drawMs() ?? 0;
    this.add(0, first);
    this.pass((skip + 1) * scene.latencyMs[1]);
    for (const picks of this.chooseRivals()) this.add(this.nowMs + this.drawHops(3), picks);
    if (faultMs > this.nowMs && dice.chance(0.5)) this.add(faultMs * (0.5 + dice.fraction() / 2), later);
    this.add(faultMs + this.drawHops(3 * MESSAGES), later);
    if (dice.chance(0.6)) this.addFollowers(later);
    const waves = this.arrivals.slice(0, scene.mostCustomers).map((arrival) => [arrival]);
    if (dice.chance(0.3)) storms.push(...this.inventStorm(waves.length - 1, dice.below(MESSAGES / 2)));
    return { ...createPlainScenario(scene), customers: joinWaves(waves), storms };
  }

  private chooseRivals(): Picks[] {
    const { scene, dice, variants } = this;
    const most = Math.min(MOST_RIVALS, scene.mostCustomers - 2);
    const count = Math.min(most, dice.choose(1 + dice.below(MOST_RIVALS), most));
    const common = dice.choose(PLAIN_PICKS, dice.chooseFrom(variants)!);
    const combine = (picks: Picks) => picks.map((pick, place) => Math.max(pick, common[place]!));
    return dice.shuffle(variants).slice(0, count).map(combine);
  }

  /** They come at a pace that keeps renewing something, or that just lets it expire. */
  private addFollowers(picks: Picks): void {
    const { scene, knowledge, dice } = this;
    const lifeMs = knowledge.drawLifetime(dice, this.drawLongest(scene.longestGapMs));
    const share = dice.choose(0.6, 0.9, 1.1, 2);
    for (let left = share < 1 ? 2 + dice.below(2) : 1; left > 0; left--)
      this.add(this.nowMs + share * lifeMs, picks);
  }

  /** One fault on a message of this customer. A short one only lets her rivals overtake her. */
  private inventStorm(after: number, skip: number): Storm[] {
    const { scene, knowledge, dice } = this;
    const target = dice.chooseFrom(knowledge.targets.filter(({ kind }) => kind !== "lose"));
    if (target === undefined) return [];
    const upToMs = findLongestMs(scene.limits, target.kind);
    const mostMs = this.drawLongest(Math.min(upToMs, scene.limits.totalMs ?? Infinity));
    const shortMs = Math.min(mostMs, Math.ceil(2 * MESSAGES * scene.latencyMs[1]) + 1);
    const ms = dice.choose(mostMs, mostMs, knowledge.drawSpan(dice, mostMs), after === 0 ? shortMs : mostMs);
    return [{ ...target, link: undefined, after, skip, share: 1, times: 1, drawMs: () => ms }];
  }

  private drawLongest(mostMs: number): number {
    return Math.min(mostMs, this.knowledge.drawAffordableMs(this.dice));
  }

  private drawHops(most: number): number {
    return this.scene.latencyMs[1] * this.dice.below(most + 1);
  }

  private add(atMs: number, picks: Picks): void {
    const lastMs = this.arrivals.reduce((sum, { gapMs }) => sum + gapMs, 0);
    this.pass(atMs);
    this.arrivals.push({ gapMs: this.nowMs - lastMs, picks });
  }

  private pass(untilMs: number): void {
    this.nowMs = Math.max(this.nowMs, Math.round(untilMs));
  }
}
