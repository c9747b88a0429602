/** The time that each event saves or costs, roughly, if expanding a state with `next` takes 100. */
const gains = {
  /** Not a real gain: the search may become this much slower while it tries to learn. */
  state: 2,
  /** The same if leaves are being reused. While the levels grow, the hits lag far behind the cost of new leaves. */
  hopefulState: 25,
  /** A waiting object was converted to a row. */
  conversion: -25,
  /** A probe ended at a tripwire. */
  trip: -60,
  /** A probe ran to its end. */
  leaf: -160,
  /** A leaf served a state. If `next` had to confirm it, the gain comes later, from successors that wait as rows. */
  hit: 90,
};

/** A search that expands fewer states is over before learning could help. */
const warmUpStates = 5_000;

/** The balance when learning begins. It pays for the first leaves, because their hits come some levels later. */
const stake = 200_000;

/** If conversions lead to no leaf, the search skips more and more objects between them, up to this number. */
const longestGap = 31;

/** The tables take at most a quarter of the search's memory, and never more than this. */
const mostTableBytes = 2 ** 27;

/**
 * Decides when to learn: while the estimated balance of time is positive. Each state adds a little to the balance, so a
 * search keeps trying at a low rate. The decision depends on counts, never on a clock, so every run is the same.
 */
export class Payoff {
  private readonly mostBytes: number;
  private states = 0;
  private leaves = 0;
  private hits = 0;
  private samples = 0;
  private promising = 0;
  private hasBegun = false;
  private balance = 0;
  /** The conversions since a leaf last served a state, and the objects to skip before the next one. */
  private fruitless = 0;
  private gap = 0;

  constructor(searchBytes: number) {
    this.mostBytes = Math.min(searchBytes / 4, mostTableBytes);
  }

  /**
   * Notes whether a field passed through all transitions of a sampled state. Learning begins only if a quarter of the
   * samples are so promising, because even one probe has a lasting cost: V8 compiles `next` less well after it has seen
   * a proxy there.
   */
  sample(isPromising: boolean): void {
    this.samples++;
    if (isPromising) this.promising++;
    if (this.hasBegun || this.states < warmUpStates || 4 * this.promising < this.samples) return;
    this.hasBegun = true;
    this.balance = stake;
  }

  /** The two most frequent events have methods of their own, which need no look-up by name. */
  countState(): void {
    this.states++;
    this.balance += 10 * this.hits > 11 * this.leaves ? gains.hopefulState : gains.state;
  }

  countHit(): void {
    this.hits++;
    this.balance += gains.hit;
    this.fruitless = this.gap = 0;
  }

  record(event: "conversion" | "trip" | "leaf"): void {
    this.balance += gains[event];
    if (event === "leaf") this.leaves++;
    if (event === "conversion") this.gap = Math.min(longestGap, ++this.fruitless >> 3);
  }

  /** Whether the search may probe `next`, given the size of its tables. */
  allowsProbes(tableBytes: number): boolean {
    return this.hasBegun && this.balance > 0 && tableBytes < this.mostBytes;
  }

  /** Whether the search may try to convert the next waiting object. */
  allowsConversion(): boolean {
    return this.hasBegun && this.gap-- <= 0;
  }
}
