import { counted } from "@lightcone/base";
import { executionOf, type Fault, type Meter, Mistake, Run } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { minimize } from "../../shrink/minimize.ts";
import { Failure, Passed, untested } from "../finding.ts";
import { propertyCode } from "../property-code.ts";
import { listProperties } from "../run-gaps.ts";
import { listAims } from "./aims.ts";
import { failureOf } from "./failure-of.ts";
import { type Choose, givenChoices, type Picker, pickerOf, randomChoices, recordChoices } from "./picker.ts";
import type { Probes } from "./probes.ts";
import { shrinkChoices } from "./shrink-choices.ts";
import { aimStrikes, type Strike, strikesOf } from "./strikes.ts";

/** The faults of one run. */
export type FaultCase = {
  readonly faults: Fault[];
  readonly strikes: readonly Strike[];
  readonly seed: number;
  /** The latest `atMs + forMs`. A fault on a message can strike later. */
  readonly calmAtMs: number;
  /** Chooses the other counts and times of the run, such as the number of requests. A failure shrinks them too. */
  readonly pick: Picker;
};

/** The options of `overFaults`. */
export type FaultRange<State, Message> = {
  /**
   * The faults that the task allows, by name. If the test causes a fault itself, from `strikes`, its function returns a
   * clause such as "the bank adds interest".
   */
  readonly kinds: Readonly<Record<string, (strike: Strike, pick: Picker) => Fault | Fault[] | string>>;
  /** Faults begin within this time, and last for up to `longestMs`. */
  readonly withinMs: number;
  readonly longestMs: number;
  /** A series of faults on messages begins within this number of messages. Default 4. */
  readonly messages?: number;
  /** The most faults in a series of one kind. Default 12. */
  readonly longestSeries?: number;
  /** The number of runs. Default: 10 for each kind. Up to half as many more aim at the numbers in the answer's code. */
  readonly count?: number;
  readonly run: (given: FaultCase) => Run<State, Message>;
  /** Default: the run violates no property. */
  readonly check?: (run: Run<State, Message>, given: FaultCase) => true | string | Failure;
};

const rules = {
  kinds: "object",
  withinMs: "number",
  longestMs: "number",
  messages: "number",
  longestSeries: "number",
  count: "number",
  run: "function",
  check: "function",
} as const;

/** Shrinking spends the exercise's budget, and a wrong answer's runs can be long. */
const mostShrinkingEvents = 50_000;
const mostListed = 6;

/** The further runs for each kind of fault and each number in the answer's code. */
const runsPerAim = 2;

/** A check under long, repeated and combined faults. It fails with the first wrong run, without the faults that it does not need. */
export const overFaultsWith =
  ({ meter, probes }: { readonly meter?: Meter; readonly probes?: Probes }) =>
  <State, Message>(options: FaultRange<State, Message>): Failure | Passed => {
    const range = readRange(options);
    const replayed = probes?.replay(
      ({ strikes, seed, choices }: KeptCase) =>
        tryStrikes(range, strikes, seed, givenChoices(choices)).failure,
    );
    if (replayed) return replayed;
    const names = Object.keys(range.kinds);
    const offset = meter?.seedOffset?.() ?? 0;
    const struck = new Set<string>();
    let isJudged = range.check !== undefined;
    const aims = listAims(meter);
    const total = range.count + Math.min(Math.ceil(range.count / 2), runsPerAim * names.length * aims.length);
    for (let index = 0; index < total; index++) {
      const seed = offset + index + 1;
      const aimed = index - range.count;
      const aim = aimed < 0 ? undefined : aims[aimed % aims.length];
      const strikes =
        aim === undefined
          ? strikesOf(names, range, index, seed)
          : aimStrikes(
              names[((aimed % aims.length) + Math.floor(aimed / aims.length)) % names.length]!,
              range,
              aim,
              seed,
            );
      // The strikes have used the choices of `seed` itself.
      const trial = tryStrikes(range, strikes, seed, randomChoices(-seed), aim);
      if (trial.failure) {
        const shrunk = smallest(range, trial, seed);
        probes?.keep({ strikes: strikesIn(shrunk), seed, choices: shrunk.choices } satisfies KeptCase);
        return reportOf(shrunk);
      }
      for (const kind of struckKinds(trial)) struck.add(kind);
      isJudged ||= decidesProperty(trial.run);
    }
    if (!isJudged)
      return untested([
        "No property was decided: give a check, a property, or runs that reach its deadline.",
      ]);
    const runs = counted(total, "execution");
    const gaps = names
      .filter((name) => !struck.has(name))
      .map((name) => `In ${runs}, “${name}” never struck.`);
    // Private seeds may miss a rare fault by chance. The public ones have reached it.
    return gaps.length > 0 && offset === 0 ? untested(gaps) : new Passed(`In all ${runs}.`);
  };

function readRange<State, Message>(options: FaultRange<State, Message>) {
  const range = checkedOptions("overFaults", options, rules, ["kinds", "withinMs", "longestMs", "run"]);
  const makers = Object.values(range.kinds);
  if (makers.length === 0 || makers.some((maker) => typeof maker !== "function"))
    throw new Mistake(
      'overFaults({ kinds }) needs a function for each kind: give { crash: ({ atMs }) => crash("A", { atMs }) }.',
    );
  const { withinMs, longestMs, messages = 4, longestSeries = 12, count = 10 * makers.length } = range;
  requireRanges("overFaults", {
    withinMs: [withinMs, whole(1)],
    longestMs: [longestMs, whole(1)],
    messages: [messages, whole(1)],
    longestSeries: [longestSeries, whole(1)],
    count: [count, whole(1)],
  });
  return { ...range, messages, longestSeries, count };
}

type Trial = {
  readonly planned: readonly { readonly strike: Strike; readonly effect: Fault[] | string }[];
  /** Those of the case's `pick`. */
  readonly choices: readonly number[];
  readonly run: Run;
  readonly failure: Failure | null;
};

type KeptCase = Pick<FaultCase, "strikes" | "seed"> & Pick<Trial, "choices">;

const faultsIn = (planned: Trial["planned"]): Fault[] =>
  planned.flatMap(({ effect }) => (typeof effect === "string" ? [] : effect));

function tryStrikes<State, Message>(
  range: FaultRange<State, Message>,
  strikes: readonly Strike[],
  seed: number,
  choose: Choose,
  aim?: number,
): Trial {
  const choices: number[] = [];
  const planned = strikes.map((strike) => {
    const made = range.kinds[strike.kind]!(strike, pickerOf(randomChoices(strike.seed)));
    return { strike, effect: typeof made === "string" ? made : [made].flat() };
  });
  const given = {
    faults: faultsIn(planned),
    strikes,
    seed,
    calmAtMs: Math.max(0, ...strikes.map(({ atMs, forMs }) => atMs + forMs)),
    pick: pickerOf(recordChoices(choose, choices), aim),
  };
  const run = range.run(given);
  if (!(run instanceof Run)) throw new Mistake("overFaults({ run }) must return the result of simulate.");
  const failure = range.check ? failureOf(range.check(run, given), "overFaults") : violationIn(run as Run);
  return { planned, choices, run: run as Run, failure };
}

function violationIn({ protocol, violations: [first] }: Run): Failure | null {
  if (first === undefined) return null;
  const { property, event } = first;
  return new Failure(
    `“${property}” is violated.`,
    { reason: property, event },
    propertyCode(protocol, property),
  );
}

const decidesProperty = ({ protocol, undecided }: Run): boolean =>
  listProperties(protocol).some((name) => !undecided.includes(name));

const struckKinds = ({ planned, run }: Trial): string[] =>
  planned
    .filter(
      ({ effect }) =>
        typeof effect === "string" || run.struckFaults.some(({ fault }) => effect.includes(fault!)),
    )
    .map(({ strike }) => strike.kind);

const strikesIn = ({ planned }: Trial): Strike[] => planned.map(({ strike }) => strike);

function smallest<State, Message>(range: FaultRange<State, Message>, first: Trial, seed: number): Trial {
  let events = 0;
  function retry(strikes: readonly Strike[], choices: readonly number[]): Trial | null {
    if (events > mostShrinkingEvents) return null;
    const trial = tryStrikes(range, strikes, seed, givenChoices(choices));
    events += trial.run.metrics.events;
    return trial.failure?.reason === first.failure!.reason ? trial : null;
  }
  let best = first;
  minimize(strikesIn(first), (left) => {
    const trial = retry(left, first.choices);
    best = trial ?? best;
    return trial !== null;
  });
  if (best.choices.length === 0) return best;
  const strikes = strikesIn(best);
  const choices = shrinkChoices(best.choices, (candidate) => retry(strikes, candidate)?.choices ?? null);
  return tryStrikes(range, strikes, seed, givenChoices(choices));
}

/** The faults that struck, without those that the test sets up for every run at 0 ms, such as permanent cuts. */
function faultsWorthTelling({ planned, run }: Trial) {
  const faults = executionOf(run, { limit: Infinity }).faults ?? [];
  const generated = faultsIn(planned);
  const startsWithGenerated = run.struckFaults.some(
    ({ fault, at }) => at === 0 && generated.includes(fault!) && !("nth" in fault!),
  );
  return faults.filter(({ at, envelope }) => at > 0 || envelope !== null || startsWithGenerated);
}

/** The failure, after a list of the faults that struck. Its run is not shrunk again, so the list stays true. */
function reportOf(trial: Trial): Failure {
  const { planned, run, failure } = trial;
  const { says, reason, code, shows, told } = failure!;
  const own = planned.flatMap(({ strike, effect }) =>
    typeof effect === "string" ? [{ at: strike.atMs * 1_000, words: effect }] : [],
  );
  const faults = [...own, ...faultsWorthTelling(trial)].sort((a, b) => a.at - b.at);
  const story = faults
    .slice(0, mostListed)
    .map(({ at, words }) => `At ${Math.round(at / 1_000)} ms, ${words}.`);
  if (faults.length > mostListed) story.push(`The run has ${faults.length} faults in all.`);
  return new Failure([...story, says].join(" "), { ...told, reason, shows: shows ?? run }, code, {
    origin: { run },
    told,
  });
}
