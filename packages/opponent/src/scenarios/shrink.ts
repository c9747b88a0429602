/** Shrinks a failing scenario to a short story. Every candidate runs within the limits, like any other scenario. */
import { minimize } from "@lightcone/checkers/findings";
import type { Meter } from "@lightcone/simulation";
import { createPlainScenario, nameInOrder } from "./customers.ts";
import { measureUsualLimit, type Played, playScenario } from "./play.ts";
import type { Customer, Scenario, Strike } from "./scenario.ts";
import { MOST_INDIVIDUALS, type Scene } from "./stage.ts";

/** The limit of the work, in events: this many runs of the original size, but within these bounds. */
const EFFORT = { runs: 30, least: 12_000, most: 36_000 };

/** A candidate gets only this many events to finish its work. The result is confirmed with the usual number. */
const SHORT_TAIL = 200;

/** Times are rounded only in a story with at most this many steps. */
const MOST_ROUNDED = 10;

const CROWD_GAPS = [0, 100, 1_000];

export function shrinkScenario(scene: Scene, found: Played, check: number, meter: Meter): Played {
  const shrunk = new Shrinker(scene, found, check, meter).shrink();
  const confirmed = playScenario(scene, shrunk, meter, { overtime: 2 * found.cost });
  return confirmed.failures?.[check] ? confirmed : found;
}

class Shrinker {
  private best: Scenario;
  private reason: string | undefined;
  private keepsReason = false;
  private left: number;
  private readonly tried = new Set<string>();
  private readonly scene: Scene;
  private readonly check: number;
  /** Whether the failing run is too long to be repeated whole for each candidate. */
  private readonly isLong: boolean;
  private readonly meter: Meter;

  constructor(scene: Scene, found: Played, check: number, meter: Meter) {
    this.scene = scene;
    this.check = check;
    this.meter = meter;
    this.isLong = found.cost > measureUsualLimit(found.scenario);
    this.best = found.scenario;
    this.reason = found.failures![check]!.reason;
    this.left = Math.min(EFFORT.most, Math.max(EFFORT.least, EFFORT.runs * found.cost));
  }

  shrink(): Scenario {
    for (let before = ""; before !== JSON.stringify(this.best);) {
      before = JSON.stringify(this.best);
      this.simplifySetting();
      this.attempt({ strikes: [] });
      this.removeCustomers("call");
      minimize(this.best.strikes, (strikes) => this.attempt({ strikes, addressedBy: "call" }));
      if (this.best.strikes.length > 0) this.removeCustomers("place");
      this.simplifyFacts();
      this.simplifyClocks();
      this.gatherCrowd();
      if (this.best.customers.length + this.best.strikes.length <= MOST_ROUNDED) this.roundTimes();
    }
    this.resetSinglePicks();
    return this.best;
  }

  /** Keeps the changes if the check still fails with them. */
  private attempt(changes: Partial<Scenario>): boolean {
    const candidate = { ...this.best, ...changes };
    const key = JSON.stringify(candidate);
    const lacksCustomer = candidate.customers.length === 0 && this.scene.mostCustomers > 0;
    if (this.left <= 0 || lacksCustomer || this.tried.has(key)) return false;
    this.tried.add(key);
    const options = { shortTail: SHORT_TAIL, isHasty: this.isLong };
    const { failures, cost, scenario } = playScenario(this.scene, candidate, this.meter, options);
    this.left -= cost;
    const failure = failures?.[this.check];
    if (!failure || (this.keepsReason && failure.reason !== this.reason)) return false;
    this.reason = failure.reason;
    this.best = scenario;
    return true;
  }

  private removeCustomers(addressedBy: Scenario["addressedBy"]): void {
    const all = this.best.customers;
    minimize(all, (kept) => this.attempt({ customers: keepTimes(all, kept), addressedBy }));
    const [first, ...others] = this.best.customers;
    if (first && first.gapMs > 0)
      this.attempt({ customers: [{ ...first, gapMs: 0 }, ...others], addressedBy });
  }

  private simplifySetting(): void {
    const plain = createPlainScenario(this.scene);
    for (const field of ["midnight", "choiceSeed", "latencySeed", "latencyMs"] as const)
      if (this.best[field] !== plain[field]) this.attempt({ [field]: plain[field], addressedBy: "place" });
    if (this.best.customers.some(({ id }, turn) => id !== nameInOrder(turn)))
      this.changeCustomers((customer, turn) => ({ ...customer, id: nameInOrder(turn) }));
  }

  private simplifyFacts(): void {
    const plain = createPlainScenario(this.scene);
    if (this.scene.state) this.attempt({ picks: plain.picks });
    if (this.changeCustomers((customer) => ({ ...customer, picks: plain.picks }))) return;
    if (this.best.customers.length > MOST_ROUNDED) return;
    for (const place of this.best.customers.keys())
      this.changeCustomers((customer, turn) =>
        turn === place ? { ...customer, picks: plain.picks } : customer,
      );
  }

  private simplifyClocks(): void {
    for (const [node, offsetMs] of Object.entries(this.best.clockOffsetsMs)) {
      const { [node]: _offsetMs, ...others } = this.best.clockOffsetsMs;
      listRounderTimes(Math.abs(offsetMs)).some((ms) =>
        this.attempt({ clockOffsetsMs: ms === 0 ? others : { ...others, [node]: Math.sign(offsetMs) * ms } }),
      );
    }
  }

  /** This only takes irrelevant or extreme values out of a short story, so it must not change the cause. */
  private resetSinglePicks(): void {
    if (this.best.customers.length > MOST_INDIVIDUALS) return;
    this.keepsReason = true;
    if (this.scene.state)
      for (const [pick, value] of this.best.picks.entries())
        listSimplerPicks(value).some((simpler) =>
          this.attempt({ picks: this.best.picks.with(pick, simpler) }),
        );
    for (const [place, { picks }] of this.best.customers.entries())
      for (const [pick, value] of picks.entries())
        listSimplerPicks(value).some((simpler) =>
          this.changeCustomers((customer, turn) =>
            turn === place ? { ...customer, picks: customer.picks.with(pick, simpler) } : customer,
          ),
        );
  }

  /** One wave at an even pace is told in one sentence. */
  private gatherCrowd(): void {
    const { customers } = this.best;
    const isGathered = (gapMs: number) =>
      customers.slice(1).every((one) => one.wave === 0 && one.gapMs === gapMs);
    const gather = (gapMs: number) =>
      this.changeCustomers((customer, turn) => ({ ...customer, wave: 0, gapMs: turn === 0 ? 0 : gapMs }));
    if (customers.length > MOST_INDIVIDUALS) CROWD_GAPS.some((gapMs) => isGathered(gapMs) || gather(gapMs));
  }

  private roundTimes(): void {
    for (const [place, { gapMs }] of this.best.customers.entries())
      listRounderTimes(gapMs).some((ms) =>
        this.changeCustomers((customer, turn) => (turn === place ? { ...customer, gapMs: ms } : customer)),
      );
    for (const [place, strike] of this.best.strikes.entries()) {
      const shorter = listRounderTimes(strike.ms).filter((ms) => ms > 0);
      const simpler = [...listSmallerLosses(strike), ...shorter.map((ms) => ({ ...strike, ms }))];
      const { strikes } = this.best;
      if (place < strikes.length) simpler.some((one) => this.attempt({ strikes: strikes.with(place, one) }));
    }
  }

  private changeCustomers(change: (customer: Customer, turn: number) => Customer): boolean {
    return this.attempt({ customers: this.best.customers.map(change), addressedBy: "place" });
  }
}

/** The customers who remain come when they did before. */
function keepTimes(all: readonly Customer[], kept: readonly Customer[]): Customer[] {
  const remaining = new Set(kept);
  const customers: Customer[] = [];
  let gapMs = 0;
  for (const customer of all) {
    gapMs += customer.gapMs;
    if (!remaining.has(customer)) continue;
    customers.push({ ...customer, gapMs });
    gapMs = 0;
  }
  return customers;
}

/** The same crash with fewer lost messages. */
function listSmallerLosses({ loses, ...strike }: Strike): Strike[] {
  if (loses === undefined) return [];
  const smaller = loses === "all" ? [[0]] : loses.map((_, place) => loses.toSpliced(place, 1));
  return [strike, ...smaller.filter(({ length }) => length > 0).map((some) => ({ ...strike, loses: some }))];
}

/** The simplest come first. */
const listSimplerPicks = (pick: number): number[] => (pick === 0 ? [] : [0, pick / 4, pick / 2]);

const ROUND_TIMES = [0, 10, 100, 1_000, 10_000, 60_000, 600_000];

/** The shortest come first. */
function listRounderTimes(ms: number): number[] {
  const near = [Number((ms / 2).toPrecision(1)), Number(ms.toPrecision(1)), Number(ms.toPrecision(2))];
  return [...new Set([...ROUND_TIMES, ...near])].filter((other) => other < ms && Number.isInteger(other));
}
