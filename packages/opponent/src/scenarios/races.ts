/**
 * Generates races. One customer is held up by a fault, or leaves something behind that expires. Others, who differ from
 * the plain one in a single fact, come right behind her, in the middle of that time, and at its end.
 */
import { type Arrival, createPlainScenario, joinWaves } from "./customers.ts";
import { Dice } from "./dice.ts";
import type { Knowledge } from "./knowledge.ts";
import { listUnusualPicks, PLAIN_PICKS } from "./picks.ts";
import type { Picks, Scenario, Storm } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** A request rarely has more messages than this. */
const MESSAGES = 8;

const MOST_RIVALS = 5;

export function* generateRaces(scene: Scene, knowledge: Knowledge, seed: number): Generator<Scenario> {
  const dice = new Dice(seed, "races");
  const variants = [PLAIN_PICKS, ...listUnusualPicks(scene)];
  while (true)
    for (const first of variants)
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
    const { scene, knowledge, dice, variants } = this;
    const storm = dice.chance(0.75) ? this.inventStorm(skip) : undefined;
    const spanMs = storm?.drawMs() ?? knowledge.drawSpan(dice, this.drawLongest(scene.longestGapMs));
    const most = Math.min(MOST_RIVALS, scene.limits.customers - 2);
    const rivals = dice.shuffle(variants).slice(0, dice.choose(1, 1 + dice.below(most), most));
    const later = dice.choose(PLAIN_PICKS, first, dice.chooseFrom(variants)!);
    this.add(0, first);
    this.pass((skip + 1) * scene.latencyMs[1]);
    for (const picks of most > 0 ? rivals : []) this.add(this.nowMs + this.drawHops(3), picks);
    if (dice.chance(0.5)) this.add(spanMs * (0.5 + dice.fraction() / 2), later);
    this.add(spanMs + this.drawHops(3 * MESSAGES), storm ? dice.choose(later, PLAIN_PICKS) : later);
    if (dice.chance(0.5)) this.add(spanMs * (1.3 + dice.fraction() / 2), later);
    const waves = this.arrivals.slice(0, scene.limits.customers).map((arrival) => [arrival]);
    return { ...createPlainScenario(scene), customers: joinWaves(waves), storms: storm ? [storm] : [] };
  }

  private inventStorm(skip: number): Storm | undefined {
    const { scene, knowledge, dice } = this;
    const target = dice.chooseFrom(knowledge.targets.filter(({ kind }) => kind !== "lose"));
    if (target === undefined || target.kind === "lose") return undefined;
    const mostMs = this.drawLongest(
      Math.min(scene.limits[target.kind]!.upToMs, scene.limits.totalMs ?? Infinity),
    );
    const ms = dice.choose(mostMs, mostMs, knowledge.drawSpan(dice, mostMs));
    return { ...target, link: undefined, after: 0, skip, share: 1, times: 1, drawMs: () => ms };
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
