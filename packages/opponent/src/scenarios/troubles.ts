/** Remembers the scenarios in which a node has restarted or a timeout has fired, because the code is then in a state that is rarely tested. */
import type { Dice } from "./dice.ts";
import type { Played } from "./play.ts";
import { nameLink, type Struck, type Timer } from "./saboteur.ts";
import type { Scenario } from "./scenario.ts";

/** Larger scenarios are too costly to be played again and again. */
const LARGEST = { customers: 12, cost: 600 };

const FEW_FAULTS = 4;

/** Of this many troubles that are drawn, the best is used. */
const RIVALS = 4;

export type Trouble = {
  readonly scenario: Scenario;
  /** When each customer comes, and when each strike happens. */
  readonly arrivalsMs: readonly number[];
  readonly strikesMs: readonly number[];
  /** Its longest fault. */
  readonly fault: Pick<Struck, "kind" | "atMs" | "ms">;
  /** When a timer of each length first fires because of a fault, in order. */
  readonly timeoutsMs: readonly number[];
};

export class Troubles {
  /** By the kind and the place of their longest fault, and by whether they have many, so that common ones do not crowd out the others. */
  private readonly groups = new Map<string, Trouble[]>();

  learn({ scenario, staged, saboteur: { struck, timers }, untilMs, cost }: Played): void {
    if (struck.length === 0 || scenario.customers.length > LARGEST.customers || cost > LARGEST.cost) return;
    const fired = timers.filter(
      (timer) => timer.dueMs <= untilMs && struck.some((one) => outlasts(one, timer)),
    );
    const byLength = Map.groupBy(fired, ({ setMs, dueMs }) => Math.round(dueMs - setMs));
    const timeoutsMs = [...byLength.values()].map(([first]) => first!.dueMs).sort((a, b) => a - b);
    const hasRestart = struck.some(({ kind, isLasting }) => kind === "crash" && !isLasting);
    if (!hasRestart && timeoutsMs.length === 0) return;
    const { kind, atMs, ms, node, link } = struck.reduce((a, b) => (b.ms >= a.ms ? b : a));
    const key = `${kind} ${node} ${nameLink(link)} ${struck.length > FEW_FAULTS}`;
    const group = this.groups.get(key) ?? [];
    this.groups.set(key, group);
    group.push({
      scenario,
      arrivalsMs: staged.requests.map((request) => request.atMs),
      strikesMs: struck.map((one) => one.atMs),
      fault: { kind, atMs, ms },
      timeoutsMs,
    });
  }

  /** Undefined if no scenario has had trouble. */
  draw(dice: Dice): Trouble | undefined {
    const group = dice.chooseFrom([...this.groups.values()]);
    if (group === undefined) return undefined;
    const rivals = Array.from({ length: RIVALS }, () => dice.chooseFrom(group)!);
    return rivals.reduce((a, b) => (rate(b) > rate(a) ? b : a));
  }
}

/** A long fault lets more expire, and a scenario with few customers is cheap. */
const rate = ({ fault, scenario }: Trouble): number => (fault.ms + 1) / (scenario.customers.length + 1);

/** A lost message never arrives, so it outlasts every timer that is running. */
const outlasts = ({ kind, atMs, ms }: Struck, { setMs, dueMs }: Timer): boolean =>
  setMs <= atMs && atMs <= dueMs && (kind === "lose" || dueMs <= atMs + ms);
