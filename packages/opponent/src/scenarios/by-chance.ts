/**
 * Generates scenarios by chance. Each one switches only some faults and facts on, because one kind can mask the mistakes
 * that another reveals (Groce et al., "Swarm testing", ISSTA 2012).
 */
import { type Arrival, createPlainScenario, drawNaming, joinWaves } from "./customers.ts";
import { Dice } from "./dice.ts";
import type { Knowledge } from "./knowledge.ts";
import { PLAIN_PICKS } from "./picks.ts";
import { findLongestMs, type Picks, type Scenario, type Storm } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** Small scenarios are cheap and refute most wrong answers, so this many come first. */
const FIRST_SMALL = 40;

export function* generateByChance(scene: Scene, knowledge: Knowledge, seed: number): Generator<Scenario> {
  const dice = new Dice(seed, "scenarios by chance");
  for (let count = 0; ; count++) {
    const isSmall = count < FIRST_SMALL || count % 4 > 0;
    yield new Inventor(scene, knowledge, dice).invent(isSmall);
  }
}

/** Makes one scenario. */
class Inventor {
  private readonly scene: Scene;
  private readonly knowledge: Knowledge;
  private readonly dice: Dice;
  private readonly affordableMs: number;
  private room: number;

  constructor(scene: Scene, knowledge: Knowledge, dice: Dice) {
    this.scene = scene;
    this.knowledge = knowledge;
    this.dice = dice;
    this.affordableMs = knowledge.drawAffordableMs(dice);
    this.room = scene.mostCustomers;
  }

  invent(isSmall: boolean): Scenario {
    const { scene, dice } = this;
    const count = isSmall ? dice.choose(1, 1, 2, 2, 3) : dice.choose(1, 2, 2, 3);
    const waves = Array.from({ length: count }, (_, wave) => this.inventWave(isSmall, wave === 0));
    const troubled = waves.flat();
    if (troubled.length > 0 && dice.chance(0.4)) waves.push(this.inventProbe(troubled));
    const [leastMs, mostMs] = scene.latencyMs;
    const seed = 1 + dice.below(1_000_000_000);
    return {
      ...createPlainScenario(scene),
      customers: joinWaves(waves, drawNaming(dice)),
      storms: this.inventStorms(troubled.length),
      picks: PLAIN_PICKS.map(() => dice.choose(0, dice.fraction(), dice.fraction())),
      latencyMs: dice.choose(leastMs, mostMs, leastMs + dice.below(mostMs - leastMs)),
      ...(leastMs < mostMs && dice.chance(0.4) && { latencyMs: mostMs, latencySeed: seed }),
      midnight: dice.choose(null, dice.below(troubled.length)),
      // A seed that ends in .5 makes some of the first random numbers extreme.
      choiceSeed: dice.choose(seed, seed, dice.below(8) + 0.5),
    };
  }

  private drawSpan(mostMs: number): number {
    return this.knowledge.drawSpan(this.dice, Math.min(mostMs, this.affordableMs));
  }

  private takeRoom(wanted: number): number {
    const size = Math.min(wanted, this.room);
    this.room -= size;
    return size;
  }

  private inventWave(isSmall: boolean, isFirst: boolean): Arrival[] {
    const { dice, knowledge, room } = this;
    const few = dice.choose(1, 1, 2, 2, 3, 4);
    const aimed = knowledge.drawCount(dice, room) ?? few;
    const many = dice.choose(few, aimed, 5 + dice.upTo(8), 10 + dice.upTo(30), 1 + dice.upTo(room));
    const everyMs = dice.choose(0, 1 + dice.upTo(20), dice.upTo(400), dice.below(400), this.drawSpan(5_000));
    const isRagged = dice.chance(0.3);
    // The first request may come at any phase of a timer that has begun with its service.
    const firstMs = isFirst ? dice.choose(0, dice.below(1_000)) : this.drawGap();
    const drawPicks = this.inventFacts();
    return Array.from({ length: this.takeRoom(isSmall ? few : many) }, (_, turn) => ({
      gapMs: turn === 0 ? firstMs : isRagged ? dice.below(2 * everyMs + 1) : everyMs,
      picks: drawPicks(),
    }));
  }

  private drawGap(): number {
    return this.drawSpan(this.dice.choose(2_000, this.scene.longestGapMs, this.scene.longestGapMs));
  }

  /** Within a wave, each pick is plain, the same for all, or mixed. */
  private inventFacts(): () => Picks {
    const { dice } = this;
    const shared = PLAIN_PICKS.map(() => dice.choose(0, 0, dice.fraction(), dice.fraction(), null, null));
    return () => shared.map((pick) => pick ?? dice.fraction());
  }

  /** After the trouble and a rest, the first request comes again, or a few plain ones, or a short rush. */
  private inventProbe(troubled: readonly Arrival[]): Arrival[] {
    const { dice } = this;
    const rush = troubled.length > 8 ? { size: 40, everyMs: 60 } : { size: 1, everyMs: 0 };
    const { size, everyMs } = dice.choose(
      { size: 1, everyMs: 0 },
      { size: dice.choose(2, 4, 8), everyMs: 0 },
      rush,
    );
    const picks = size === 1 ? dice.choose(troubled[0]!.picks, PLAIN_PICKS) : PLAIN_PICKS;
    const restMs = 1_000 + this.drawSpan(this.scene.longestGapMs);
    return Array.from({ length: this.takeRoom(size) }, (_, turn) => ({
      gapMs: turn === 0 ? restMs : everyMs,
      picks,
      isProbe: true,
    }));
  }

  private inventStorms(customers: number): Storm[] {
    const { dice, scene } = this;
    const count = dice.choose(0, 1, 1, 1, 2, 2, 3);
    const storms = Array.from({ length: count }, () => this.inventStorm(customers) ?? []).flat();
    if (scene.limits.delay === undefined || !dice.chance(0.25)) return storms;
    // Any message may be late, so that their order is mixed.
    const mostMs = Math.min(scene.limits.delay.upToMs, dice.choose(300, 10_000, Infinity));
    const share = dice.choose(0.2, 0.4);
    return [
      ...storms,
      { kind: "delay", after: 0, skip: 0, share, times: 30, drawMs: () => this.drawSpan(mostMs) },
    ];
  }

  private inventStorm(customers: number): Storm | undefined {
    const { dice, knowledge, scene } = this;
    const kind = dice.chooseFrom([...new Set(knowledge.targets.map((target) => target.kind))]);
    const target = dice.chooseFrom(knowledge.targets.filter((one) => one.kind === kind));
    if (target === undefined) return undefined;
    const mostMs = findLongestMs(scene.limits, target.kind);
    const sameMs = mostMs && this.drawSpan(mostMs);
    const isMixed = mostMs > 0 && dice.chance(0.3);
    const times = dice.choose(1, 1, 2, 4, knowledge.drawCount(dice, 60) ?? 3, 1 + dice.upTo(60));
    const loses = target.kind === "crash" ? dice.choose<Storm["loses"]>(undefined, [0], "all") : undefined;
    return {
      ...target,
      ...(loses && { loses }),
      link: dice.choose(undefined, target.link, target.link),
      after: dice.choose(0, dice.below(customers), customers - 1),
      skip: dice.choose(0, 0, dice.below(3), dice.upTo(8)),
      share: times === 1 ? 1 : dice.choose(1, 1, 0.5, 0.25),
      times,
      drawMs: () => (isMixed ? this.drawSpan(mostMs) : sameMs),
    };
  }
}
