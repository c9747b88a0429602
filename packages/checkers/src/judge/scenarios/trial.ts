import {
  asynchronous,
  crashRecovery,
  durable,
  type Fault,
  harshFaults,
  links,
  Mistake,
  perfectClocks,
  type Run,
  type SimulateOptions,
  type SystemModel,
  systemModel,
  uniform,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions, nameNodes, type Rest, scriptOf, withEntries } from "@lightcone/simulation/parts";
import { crashAfterMessage } from "./crash-after-messages.ts";
import { hasStall, planStall } from "./long-stall.ts";
import type { FullScenario, Variation } from "./options.ts";
import { standardClients } from "./standard-clients.ts";

/** One seed of a scenario. */
export type Trial = {
  readonly options: SimulateOptions & {
    readonly until: { readonly timeMs: number; readonly events: number };
  };
  /** The faults that the scenario itself names. */
  readonly scripted: readonly Fault[];
  readonly calmAtMs: number;
  /** The faults that wait for an event, if `calmAtMs` only assumes when they end. */
  readonly untimed?: readonly Fault[];
  readonly recoverMs: number;
  /** Multiplies the time of `eventually` properties, because longer faults leave more work behind. */
  readonly deadlineFactor?: number;
  /** The duration of its long stall, if it has one. */
  readonly stallMs?: number;
  /** Whether its limit of events only saves time, so that reaching it leaves the run undecided. */
  readonly mayBeCut?: boolean;
  /** Whether `vary` has chosen its end, after which nothing may be judged. */
  readonly hasOwnEnd?: boolean;
  /** Whether only the code's own timeouts end a call that gets no answer. */
  readonly lacksFetchLimit?: boolean;
};

export const usualCalmAtMs = 3_000;
export const usualRecoverMs = 2_000;

/** The default model of `testService` for this number of nodes. Nothing fails by chance, but all harsh faults are allowed. */
export const serviceModel = (nodes: number): SystemModel =>
  systemModel({
    timing: asynchronous(),
    failures: crashRecovery({ f: nodes }),
    links: links({ latency: uniform({ betweenMs: [1, 10] }), loss: 0, duplication: 0 }),
    clocks: perfectClocks,
    storage: durable({ write: { betweenMs: [0.2, 1] } }),
  });

export function trialOf(
  scenario: FullScenario,
  seed: number,
  simulate: (options: SimulateOptions) => Run,
): Trial {
  function planned(changes: Variation): Trial {
    const stalled =
      scenario.hasStalls && hasStall(seed) ? stalledTrial(scenario, seed, changes, simulate) : null;
    if (stalled) return stalled;
    if (isEnduring(scenario, seed)) return enduringTrial(scenario, seed);
    const trial = varied(scenario, seed, changes);
    return scenario.crashAfterMessages ? withAimedCrash(trial, scenario, simulate) : trial;
  }
  return planned(scenario.vary?.(seed, (changes = {}) => simulate(planned(changes).options)) ?? {});
}

const enduringMs = 40_000;

/** A pool leaks and a queue fills only over hundreds of requests. No node crashes, because that would empty them. */
function enduringTrial(scenario: FullScenario, seed: number): Trial {
  const trial = varied({ ...scenario, calmAtMs: enduringMs, targets: [] }, seed, {});
  return { ...trial, deadlineFactor: Math.ceil(enduringMs / usualCalmAtMs) };
}

/** Three of the usual seeds are that long, unless the test has chosen its own clients or faults. */
const isEnduring = (scenario: FullScenario, seed: number): boolean =>
  scenario.hasStalls === true &&
  scenario.longestStallMs! >= enduringMs &&
  seed > 0 &&
  seed % 33 === 0 &&
  (["workload", "harsh", "model", "vary", "calmAtMs", "untilMs", "crashAfterMessages"] as const).every(
    (option) => scenario[option] === undefined,
  );

/** A preview of code that polls may end before its time. */
export const eventsOfPreview = 5_000;

/** A trial with one long stall in place of the harsh faults. Null if none is possible. */
function stalledTrial(
  scenario: FullScenario,
  seed: number,
  changes: Variation,
  simulate: (options: SimulateOptions) => Run,
): Trial | null {
  const calm = varied({ ...scenario, harsh: [] }, seed, changes);
  const { options, recoverMs } = calm;
  // The faults of `vary` may need the bound on crashed nodes, or a certain end.
  if (calm.scripted.length > 0 || changes.until) return null;
  const stall = planStall({
    harsh: scenario.harsh,
    seed,
    model: options.model,
    nodes: scenario.targets ?? nameNodes(options.nodes, "testService"),
    timesMs: scenario.listTimes!(),
    listTargets: scenario.listStallTargets!,
    longestMs: scenario.longestStallMs!,
    preview: (rests, timeMs) =>
      simulate({
        ...withRests(calm, rests).options,
        trace: true,
        until: { timeMs, events: eventsOfPreview },
      }),
  });
  if (stall === null) return null;
  const { timing } = options.model;
  const calmAtMs = Math.max(stall.endMs, timing.kind === "partiallySynchronous" ? timing.gstMs : 0);
  const model = { ...options.model, links: { ...options.model.links, calmAtMs } };
  const stalled = { ...calm, options: { ...options, model, faults: stall.faults }, calmAtMs };
  const trial = lastingUntil(withRests(stalled, stall.rests), calmAtMs + 1.25 * recoverMs);
  return { ...trial, stallMs: stall.forMs, mayBeCut: true };
}

/** The same trial, in which the clients also rest in these later periods. */
export const withRests = (trial: Trial, rests: readonly Rest[]): Trial =>
  withClients(trial, { rests: [...(trial.options.workload?.rests ?? []), ...rests] });

/** The same trial with changes to its workload, if it has one. */
export function withClients(trial: Trial, changes: Partial<Workload>): Trial {
  const { options } = trial;
  if (!options.workload) return trial;
  return { ...trial, options: { ...options, workload: { ...options.workload, ...changes } } };
}

/** Runs are deterministic, so a crash that is aimed at a message of a first run changes nothing before that message. */
function withAimedCrash(
  trial: Trial,
  scenario: FullScenario,
  simulate: (options: SimulateOptions) => Run,
): Trial {
  const { options, scripted, calmAtMs } = trial;
  const run = simulate({ ...options, trace: true, until: { ...options.until, timeMs: calmAtMs } });
  const possible = run.exception ? [] : crashAfterMessage(run, scenario.targets ?? run.nodes, calmAtMs);
  const aimed = possible.filter(({ kind }) => kind !== "duplicate" || mayDuplicate(scenario, options.model));
  const faults = [...aimed, ...options.faults!];
  return { ...trial, options: { ...options, faults }, scripted: [...scripted, ...aimed] };
}

/** Loaded modules are written for TCP, which delivers no request twice. Their tests must ask for duplicates. */
const mayDuplicate = ({ isLoaded, harsh }: FullScenario, model: SystemModel): boolean =>
  !isLoaded || Boolean(harsh?.includes("duplicates") || model.links.duplication);

function varied(
  scenario: FullScenario,
  seed: number,
  { calmAtMs: ownCalmAtMs, ...changes }: Variation,
): Trial {
  const { nodes: usualNodes = 3, harsh: kinds, targets, recoverMs = usualRecoverMs } = scenario;
  const nodes = nameNodes(
    changes.nodes ?? (typeof usualNodes === "function" ? usualNodes(seed) : usualNodes),
    "testService",
  );
  const model = changes.model ?? scenario.model ?? serviceModel(nodes.length);
  const scripted = [...(scenario.faults ?? []), ...(changes.faults ?? [])];
  const isHarsh = kinds?.length !== 0;
  const gstMs = model.timing.kind === "partiallySynchronous" ? model.timing.gstMs : 0;
  const leastMs = isHarsh || scenario.crashAfterMessages ? usualCalmAtMs : 0;
  const givenCalmAtMs = ownCalmAtMs ?? scenario.calmAtMs;
  const calmAtMs = givenCalmAtMs ?? Math.max(leastMs, gstMs, ...scripted.map(endOfFault));
  const untimed = givenCalmAtMs === undefined ? scripted.filter((fault) => startOf(fault) === null) : [];
  if (isHarsh) checkTargets(targets, nodes);
  const harsh = isHarsh
    ? harshFaults({ seed, nodes, model, calmAtMs, kinds, targets })
    : { model, faults: [] };
  const clients =
    changes.workload ?? (scenario.workload === undefined ? standardClients(scenario) : scenario.workload);
  const workload =
    clients && scenario.isEntry ? withEntries(clients, nodes.filter(scenario.isEntry)) : clients;
  if (changes.until) checkedOptions("The until of vary", changes.until, { timeMs: "any", events: "any" });
  const usualEndMs = Math.max(calmAtMs + 1.5 * recoverMs, findLastRequestMs(workload) + recoverMs + 1);
  const timeMs = changes.until?.timeMs ?? scenario.untilMs ?? usualEndMs;
  const events = changes.until?.events ?? Math.max(100_000, Math.ceil(10 * timeMs));
  const options: Trial["options"] = {
    ...changes,
    ...(workload && { workload }),
    nodes,
    seed,
    model: mayDuplicate(scenario, model)
      ? harsh.model
      : { ...harsh.model, links: { ...harsh.model.links, duplication: model.links.duplication } },
    faults: [...scripted, ...harsh.faults],
    until: { timeMs, events },
    onException: "stop",
  };
  return { options, scripted, calmAtMs, untimed, recoverMs, hasOwnEnd: changes.until !== undefined };
}

/** When the script of a workload sends its last request; 0 without a script. */
function findLastRequestMs(workload: Workload | null | undefined): number {
  const script = workload ? scriptOf(workload) : null;
  return script?.lines.reduce((lastMs, { atMs }) => Math.max(lastMs, atMs), 0) ?? 0;
}

export function checkTargets(targets: FullScenario["targets"], nodes: readonly string[]): void {
  if (targets === undefined || (Array.isArray(targets) && targets.every((node) => nodes.includes(node))))
    return;
  throw new Mistake(
    `testService({ targets }) is ${JSON.stringify(targets)}: give a list with some of the nodes ${nodes.join(", ")}.`,
  );
}

export const endOf = ({ options }: Trial): number => options.until.timeMs;

/** The same trial with another end. */
export function lastingUntil(trial: Trial, timeMs: number): Trial {
  const { options, mayBeCut } = trial;
  const events = mayBeCut ? options.until.events : Math.max(options.until.events, Math.ceil(10 * timeMs));
  return { ...trial, options: { ...options, until: { timeMs, events } } };
}

/** The same trial with a limit of events that only saves time. */
export function withEventLimit(trial: Trial, events: number): Trial {
  const { options } = trial;
  return { ...trial, mayBeCut: true, options: { ...options, until: { ...options.until, events } } };
}

/** Whether a limit that only saves time has ended the run. */
export const isCut = ({ metrics }: Run, { mayBeCut, options }: Trial): boolean =>
  mayBeCut === true && metrics.events >= options.until.events;

/**
 * The same trial, in which the long delays of the asynchronous model end with the faults. No service can promise progress
 * while the model holds messages for seconds. Null if the model has other delays.
 */
export function withCalmDelays(trial: Trial): Trial | null {
  const { options, calmAtMs, recoverMs } = trial;
  const { timing, links } = options.model;
  if (timing.kind !== "asynchronous" || links.latency !== null) return null;
  const calm = { atMs: calmAtMs, withinMs: Math.max(recoverMs / 20, 2 * timing.medianMs) };
  return { ...trial, options: { ...options, model: { ...options.model, timing: { ...timing, calm } } } };
}

/** The same trial with a later recovery, if a fault of this run has ended later than assumed. Otherwise null. */
export function withLateFaults(trial: Trial, run: Run, { untilMs }: FullScenario): Trial | null {
  const untimed = new Set(trial.untimed?.map((fault) => JSON.stringify(fault)));
  const ends = run.struckFaults
    .filter(({ fault }) => untimed.has(JSON.stringify(fault)))
    .map(({ fault, at }) => Math.ceil(at / 1000 + durationOf(fault!)));
  const calmAtMs = Math.max(...ends);
  if (calmAtMs <= trial.calmAtMs) return null;
  const endMs = Math.max(trial.options.until.timeMs, untilMs ?? calmAtMs + 1.5 * trial.recoverMs);
  return { ...lastingUntil(trial, endMs), calmAtMs };
}

/** The trial of a run to which a debugger may have added faults. The service gets its time to recover from them too. */
export function withAddedFaults(trial: Trial, run: Run): Trial {
  const planned = new Set(trial.options.faults?.map((fault) => JSON.stringify(fault)));
  const ends = run.trace.strikes
    .filter(({ fault }) => !planned.has(JSON.stringify(fault)))
    .map(({ fault, at }) => Math.ceil(at / 1000 + durationOf(fault)));
  return { ...trial, calmAtMs: Math.max(trial.calmAtMs, ...ends) };
}

const durationOf = (fault: Fault): number => ("forMs" in fault ? (fault.forMs ?? 0) : 0);

const startOf = (fault: Fault): number | null => ("on" in fault && "atMs" in fault.on ? fault.on.atMs : null);

/** A fault without a fixed time is expected within the usual period of faults. */
const endOfFault = (fault: Fault): number => (startOf(fault) ?? usualCalmAtMs) + durationOf(fault);
