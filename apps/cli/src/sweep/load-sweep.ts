import { createHash } from "node:crypto";
import { basename, resolve } from "node:path";
import { merge, type Summary, summaryFromJson, summaryToJson } from "@lightcone/simulation";
import { emptySummary } from "@lightcone/simulation/parts";
import type { SweepCommand } from "../commands/sweep.ts";
import { describeError } from "../user-modules.ts";
import { bundleSweep } from "./bundle-sweep.ts";
import type { Identity } from "./part-file.ts";
import { describeSeeds, type Seeds, seedsOfPart } from "./seeds.ts";
import { messageOf, SweepError } from "./sweep-error.ts";

export type LoadedSweep = { readonly url: string; readonly identity: Identity };

type Run = (seeds: Seeds) => Summary;
type Exports = { readonly run: unknown; readonly seeds: unknown; readonly services: readonly string[] };

const example = "({ from, count }) => sweep(protocol, options, { from, count })";

/** The number of seeds at the beginning of a sweep that every part runs as a sample. */
const sampleSize = 8;

/** Compiles the module of a sweep into `folder`, and checks that its sweep can be divided. */
export async function loadSweep(command: SweepCommand, cwd: string, folder: string): Promise<LoadedSweep> {
  const { module, exported } = command;
  const { url, code: own } = await bundleSweep(resolve(cwd, module), exported, folder);
  const {
    run,
    seeds: declared,
    services,
  } = (await import(/* @vite-ignore */ url).catch((error: unknown) => {
    throw new SweepError(`${module} fails while it loads. Correct this error:\n${describeError(error)}`);
  })) as Exports;
  if (typeof run !== "function")
    throw new SweepError(
      `${module} exports no function "${exported}". Write \`export default ${example}\`, or choose a function with --export NAME.`,
    );
  const seeds = chooseSeeds(command, declared);
  const sample = sampleOf(run as Run, { from: seeds.from, count: Math.min(seeds.count, sampleSize) }, module);
  const code = services.length === 0 ? own : hashOf([own, ...services.toSorted()].join());
  return { url, identity: { module: basename(module), export: exported, code, ...seeds, sample } };
}

function chooseSeeds(command: SweepCommand, declared: unknown): Seeds {
  const advice = "Write `export const seeds = { from: 1, count: 1_000 }`, or give --count NUMBER.";
  const own = (declared ?? {}) as Partial<Seeds>;
  const from = command.from ?? own.from ?? 1;
  const count = command.count ?? own.count;
  if (count === undefined)
    throw new SweepError(`${command.module} does not say how many seeds the sweep has. ${advice}`);
  if (![from, count, from + count].every(Number.isSafeInteger) || count < 1)
    throw new SweepError(
      `${command.module} cannot run ${String(count)} seeds from ${String(from)}: seeds are whole numbers below 2^53, and a sweep needs at least one. ${advice}`,
    );
  return { from, count };
}

/**
 * A hash of the results of a few seeds. The hash can reveal options that are not in the code, such as environment
 * variables. The seeds run twice, together and in halves, which can reveal a function that is not pure.
 */
function sampleOf(run: Run, seeds: Seeds, module: string): string {
  const summaryOf = (ranges: readonly Seeds[]) => {
    const summaries = ranges.map((range) => checked(attempt(run, range, module), range, module));
    return summaryToJson(summaries.reduce(merge, emptySummary));
  };
  const whole = summaryOf([seeds]);
  const halves = [1, 2].map((number) => seedsOfPart(seeds, { number, total: 2 }));
  if (whole !== summaryOf(halves.filter(({ count }) => count > 0)))
    throw new SweepError(
      `${module} gives other results for ${describeSeeds(seeds)} if they run in two halves. Pass \`from\` and \`count\` to \`sweep\`, and use no \`Math.random\`, no clock and no variable that outlasts a run.`,
    );
  return hashOf(whole);
}

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 32);

function attempt(run: Run, seeds: Seeds, module: string): Summary {
  let result: Summary;
  try {
    result = run(seeds);
  } catch (error) {
    throw failure(module, seeds, error);
  }
  try {
    return summaryFromJson(summaryToJson(result));
  } catch (error) {
    throw new SweepError(
      `The function of ${module} returns no summary. Write it like \`${example}\`, without \`async\`.\n  ${messageOf(error)}`,
    );
  }
}

/** Returns the summary if it is about these seeds, as far as a summary shows this. */
export function checked(summary: Summary, seeds: Seeds, module: string): Summary {
  const { from, count } = seeds;
  const tallies = [...Object.values(summary.failed), ...Object.values(summary.reached)];
  const foreign = tallies.find(
    ({ firstSeed: seed }) => seed !== null && (seed < from || seed >= from + count),
  );
  if (summary.runs === count && foreign === undefined) return summary;
  const found = foreign === undefined ? `${summary.runs} runs` : `seed ${foreign.firstSeed}`;
  throw new SweepError(
    `${module} was asked for ${describeSeeds(seeds)}, but its summary has ${found}. Pass \`from\` and \`count\` to \`sweep\`, and do not end the sweep early.`,
  );
}

export const failure = (module: string, seeds: Seeds, error: unknown): SweepError =>
  new SweepError(
    `${module} fails with ${describeSeeds(seeds)}. To see the error again, add --from ${seeds.from} --count ${seeds.count} and remove --part.\n${describeError(error)}`,
  );
