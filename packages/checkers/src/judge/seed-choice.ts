import { Mistake } from "@lightcone/simulation";
import { positive, requireRanges, whole } from "@lightcone/simulation/parts";

/** Seeds that have failed, the latest first, by the id of their check. */
export type FailingSeeds = Readonly<Record<string, readonly number[]>>;

/** Keeps failing seeds from one test run to the next. */
export type SeedMemory = { read(): FailingSeeds; write(seeds: FailingSeeds): void };

/** A check is about to try `seed`, and has finished `done` of its seeds. */
export type SeedProgress = {
  readonly check: string;
  readonly seed: number;
  readonly done: number;
  readonly of: number;
};

/** Which seeds the checks of a service try. */
export type SeedChoice = {
  /** Each check tries only this seed. */
  readonly seed?: number | undefined;
  /** Seeds to try before the others: for all checks, or by the id of a check. */
  readonly first?: readonly number[] | FailingSeeds | undefined;
  /** Multiplies the number of seeds of each check. */
  readonly seedFactor?: number | undefined;
  /** Remembers failing seeds, which are then tried first. A page has its own memory. */
  readonly memory?: SeedMemory | undefined;
  readonly onProgress?: ((progress: SeedProgress) => void) | undefined;
};

export const seedChoiceRules = {
  seed: "any",
  first: "any",
  seedFactor: "any",
  memory: "object",
  onProgress: "function",
} as const;

export const anySeed = whole(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

export function checkSeedChoice({ seed = 1, seedFactor = 1, first = [] }: SeedChoice, caller: string): void {
  requireRanges(caller, { seed: [seed, anySeed], seedFactor: [seedFactor, positive] });
  if (typeof first !== "object" || !Object.values(first).flat().every(Number.isSafeInteger))
    throw new Mistake(`${caller}({ first }) takes a list of seeds, such as [17, 4].`);
}

const seedsIn = (seeds: FailingSeeds, id: string) => (Object.hasOwn(seeds, id) ? seeds[id]! : []);

/** The seeds of a check, in the order in which it tries them. Those of the host only change the order, so all hosts agree on a pass. */
export function seedsOf(
  id: string,
  count: number,
  { seed, first = [], seedFactor = 1, memory }: SeedChoice,
  ofHost: readonly number[],
  offset: number,
): number[] {
  if (seed !== undefined) return [seed];
  const given = Array.isArray(first) ? (first as number[]) : seedsIn(first as FailingSeeds, id);
  const usual = Array.from({ length: Math.ceil(count * seedFactor) }, (_, i) => offset + i + 1);
  return [
    ...new Set([
      ...given,
      ...seedsIn(memory?.read() ?? {}, id),
      ...ofHost.filter((each) => usual.includes(each)),
      ...usual,
    ]),
  ];
}

const mostRemembered = 8;

export function remember(memory: SeedMemory, id: string, seed: number): void {
  const known = memory.read();
  memory.write({ ...known, [id]: [...new Set([seed, ...seedsIn(known, id)])].slice(0, mostRemembered) });
}
