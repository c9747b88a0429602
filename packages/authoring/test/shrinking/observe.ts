/** Judges an answer in this process, so that a test can look at the runs behind the judgment. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Finding } from "@lightcone/checkers/judge";
import { executeChain, type RunRequest } from "@lightcone/cells/runtime";
import { type Run, runOf } from "@lightcone/simulation";
import { originOf } from "@lightcone/simulation/parts";
import { course } from "../../src/course/folders.ts";

const { library } = await import(pathToFileURL(join(course, "library.ts")).href);

/** A call of `simulate` or `overSeeds`. */
export type Call = {
  /** The check that made the call, and how many calls that check had made before. */
  readonly place: string;
  /** The run that the call returned, or found to be wrong. */
  readonly run: Run | null;
  readonly rerun?: (seed: number) => Run;
  readonly wrong?: (run: Run) => string | null;
};

export type Observed = {
  readonly findings: readonly Finding[];
  readonly calls: readonly Call[];
  /** The names of the checks that simulate. */
  readonly simulating: ReadonlySet<string>;
};

export const loadLibrary = () => library.load(library.names);

/** With `only`, all other checks pass without running. */
export function observe(request: RunRequest, only?: ReadonlySet<string>): Observed {
  const calls: Call[] = [];
  const simulating = new Set<string>();
  let findings: readonly Finding[] = [];
  let check = "";
  let callsOfCheck = 0;
  let isOver = false;

  const noting =
    (verb, callOf) =>
    (...parameters) => {
      const place = `${check} ${callsOfCheck++}`;
      simulating.add(check);
      try {
        const result = verb(...parameters);
        calls.push({ place, ...callOf(result) });
        return result;
      } catch (error) {
        calls.push({ place, run: runOf(error) });
        throw error;
      }
    };

  function watched(name: string, given) {
    if (given.withSeeds) return given;
    const run = () => {
      check = name;
      callsOfCheck = 0;
      return only && !only.has(name) && !only.has("") ? true : (given.check ?? given)();
    };
    return typeof given === "function" ? run : { ...given, check: run };
  }

  function openModules(meter, divide) {
    // The predicates of a test still spend events when they judge a run after the chain has ended.
    const lasting = { ...meter, spend: (...spent) => isOver || meter.spend(...spent) };
    const modules = library.modules(lasting, divide);
    const simulation = modules["lightcone/simulation"];
    const judging = modules["lightcone/checkers/judge"];
    return {
      ...modules,
      "lightcone/simulation": { ...simulation, simulate: noting(simulation.simulate, (run) => ({ run })) },
      "lightcone/checkers/judge": {
        ...judging,
        overSeeds: noting(judging.overSeeds, ({ origin, source, shows = null }) => ({
          ...(origin ?? source.origin),
          run: shows,
        })),
        testService(protocol, options) {
          simulating.add(check);
          const judgment = judging.testService(protocol, options);
          findings = judgment.findings;
          return judgment;
        },
        judge(checks, options) {
          const entries = Object.entries(checks).map(([name, given]) => [name, watched(name, given)]);
          const judgment = judging.judge(Object.fromEntries(entries), options);
          findings = judgment.findings;
          for (const [place, finding] of findings.entries())
            if (originOf(finding)?.rerun) simulating.add(entries[place][0]);
          return judgment;
        },
      },
    };
  }

  executeChain(request, { library: { ...library, modules: openModules }, realm: globalThis });
  isOver = true;
  return { findings, calls, simulating };
}
