import { compileFunction, type Body } from "./compile.ts";
import type { Divide } from "./division/work.ts";
import { freezeDeeply } from "./freeze.ts";
import type { Library, Meter } from "./library.ts";
import type { Prepared } from "./prepare.ts";
import { prepareRealm, type PreparedRealm } from "./realm/prepare-realm.ts";
import type { Realm } from "./realm/realm.ts";

type Modules = ReturnType<Library["modules"]>;

/**
 * A warm realm: the state that a worker keeps between runs. It contains the prepared realm, the library's modules,
 * the compiled code of cells, and the values that the next run of a chain need not compute again. Results are the same
 * as in a new worker.
 */
export type WarmRealm = {
  readonly prepared: PreparedRealm;
  /** The library's modules. From now on, they use this meter and this `divide`. */
  modules(meter: Meter, divide: Divide): Modules;
  /** Like `compileFunction`, but compiles the same code only once. */
  body(parameters: readonly string[], code: string, place: number): Body;
  /**
   * The values from the last run of a chain; null if its cells could change their values. A new chain gets those of the
   * first cells that it shares with the latest one, if both have the same `setting`: all else that cells can notice.
   */
  memory(cells: readonly Prepared[], seed: number, setting?: string): Memory | null;
};

/** The result of a cell: the values of its names, and the events that it spent. */
export type Kept = { readonly names: Readonly<Record<string, unknown>>; readonly events: number };

/** The values of a chain's cells in its last run and in the current one. */
export type Memory = {
  /**
   * The cell's result in the last run, if neither the cell nor the cells that it uses have changed since; otherwise
   * null.
   */
  recall(cell: Prepared): Kept | null;
  keep(cell: Prepared, kept: Kept): void;
};

/** `needs`: for each name that the cell uses, the id of the cell that defined it, or null. */
type Known = Kept & { readonly source: string; readonly needs: readonly (string | null)[] };
type Remembered = ReadonlyMap<string, Known>;

type LatestRun = {
  readonly cells: readonly Prepared[];
  readonly setting: string;
  readonly values: Remembered;
};

const mostBodies = 500;

/** Values may be large, and a notebook has up to 300 chains. */
const mostChains = 16;

/** With `keepsValues: false`, every cell of every chain runs, and only the realm, the modules and the code are kept. */
export function openWarmRealm(library: Library, realm: Realm, { keepsValues = true } = {}): WarmRealm {
  const prepared = prepareRealm(realm, 0);
  let meter: Meter = { spend() {} };
  let divide: Divide = (work) => work.compute(0, work.count);
  const entryPoints = library.modules(
    {
      spend: (...progress) => meter.spend(...progress),
      left: () => meter.left?.() ?? Infinity,
      failingSeeds: () => meter.failingSeeds?.() ?? [],
      seedOffset: () => meter.seedOffset?.() ?? 0,
      defersRuns: () => meter.defersRuns?.() ?? false,
      describeAnswer: () => meter.describeAnswer?.() ?? { numbers: [] },
    },
    (work) => divide(work),
  );
  freezeDeeply([entryPoints], prepared.intrinsics);
  const bodies = new Map<string, Body>();
  const lastRuns = new Map<string, Remembered>();
  let latest: LatestRun | null = null;

  return {
    prepared,
    modules(nowMeter, nowDivide) {
      meter = nowMeter;
      divide = nowDivide;
      return entryPoints;
    },
    body(parameters, code, place) {
      const key = JSON.stringify([place, parameters, code]);
      const known = bodies.get(key);
      if (known !== undefined) return known;
      const made = compileFunction(realm, parameters, code, place);
      if (bodies.size >= mostBodies) bodies.clear();
      bodies.set(key, made);
      return made;
    },
    memory(cells, seed, setting) {
      if (!keepsValues) return null;
      if (cells.some(({ ownImports }) => ownImports.length > 0)) return null; // these modules may have a state
      if (!cells.every(({ transpiled }) => transpiled.cell.isPure)) return null;
      const chain = JSON.stringify([seed, cells.at(-1)!.transpiled.id]);
      const now = new Map<string, Known>();
      const run = setting === undefined ? null : { cells, setting: `${seed} ${setting}`, values: now };
      const before = lastRuns.get(chain) ?? findSharedStart(latest, run);
      latest = run;
      lastRuns.delete(chain);
      lastRuns.set(chain, now);
      if (lastRuns.size > mostChains) lastRuns.delete(lastRuns.keys().next().value!);
      return createMemory(before, now);
    },
  };
}

/** The values of the cells with which both runs begin. Runs are deterministic, so they are equal up to there. */
function findSharedStart(earlier: LatestRun | null, run: LatestRun | null): Remembered {
  const shared = new Map<string, Known>();
  if (earlier === null || earlier.setting !== run?.setting) return shared;
  for (const [place, { transpiled }] of run.cells.entries()) {
    const other = earlier.cells[place]?.transpiled;
    if (other?.id !== transpiled.id || other.source !== transpiled.source) break;
    const known = earlier.values.get(other.id);
    if (known !== undefined) shared.set(other.id, known);
  }
  return shared;
}

function createMemory(before: Remembered, now: Map<string, Known>): Memory {
  const listDependencies = ({ transpiled, findDefiner }: Prepared) =>
    transpiled.cell.references.map(({ name }) => findDefiner(name) ?? null);
  const unchanged = new Set<string>();
  return {
    recall(prepared) {
      const { id, source } = prepared.transpiled;
      const known = before.get(id);
      if (known?.source !== source) return null;
      // The same cells must define its names, and all of them must be unchanged.
      const isOld = listDependencies(prepared).every(
        (each, place) => each === known.needs[place] && (each === null || unchanged.has(each)),
      );
      if (!isOld) return null;
      unchanged.add(id);
      return known;
    },
    keep: (prepared, kept) =>
      void now.set(prepared.transpiled.id, {
        ...kept,
        source: prepared.transpiled.source,
        needs: listDependencies(prepared),
      }),
  };
}
