/** Turns days into checks. The same rules of the business judge every day. */
import { type Checks, fails, serviceChecks } from "lightcone/checkers/judge";
import { defineServices, type Service } from "lightcone/services";
import {
  asynchronous,
  crash,
  crashStop,
  delay,
  drop,
  executionOf,
  links,
  partition,
  perfectClocks,
  type Run,
  systemModel,
  uniform,
} from "lightcone/simulation";
import { earlyRetries, highBill, wrongCharges, wrongShipments } from "./books.ts";
import { callsIn } from "./calls.ts";
import { unhappyCustomers } from "./customers.ts";
import { catalogHosts, type Day, peopleOf } from "./day.ts";
import { pictureOf, viewOf } from "./picture.ts";
import { type Planner, plannerFor } from "./planner.ts";
import { servicesOf } from "./services.ts";

export type Answer = { readonly shop: () => ReturnType<Service> };

type Situation = {
  readonly sentence: string;
  /** The first caption of its scene, whichever day that shows. */
  readonly opening: string;
  readonly seeds?: number;
  /** All seeds and cases must have the same people. */
  readonly day: Plan;
  /** Further days, with one seed each: requests overlap or keep coming, much time passes, or the fault has another moment. */
  readonly cases?: readonly Plan[];
};

type Plan = (planner: Planner) => Day;

export const shopChecks = (answer: Answer, situations: Readonly<Record<string, Situation>>): Checks =>
  Object.fromEntries(
    Object.entries(situations).map(([id, situation]) => [id, checkOf(answer, id, situation)]),
  );

function checkOf(answer: Answer, id: string, { sentence, opening, seeds = 4, day, cases = [] }: Situation) {
  const plans = [...Array.from({ length: seeds }, () => day), ...cases];
  const dayOf = (seed: number) => plans.at((seed - 1) % plans.length)!(plannerFor(seed));
  const checks = serviceChecks(protocolOf(answer, dayOf(1), opening), {
    workload: null,
    progress: false,
    shrink: false,
    seeds: 0,
    scenarios: { [id]: { sentence, seeds: plans.length } },
    vary(seed) {
      const today = dayOf(seed);
      const options = optionsOf(today);
      const protocol = protocolOf(answer, today, opening);
      return { ...options, versions: Object.fromEntries(options.nodes.map((node) => [node, protocol])) };
    },
    wrong: (run) => firstComplaint(dayOf(run.options.seed), run),
  });
  return checks[id]!;
}

/** The shop gets no context, because the names of its peers would reveal where the catalog moves. */
export const protocolOf = ({ shop }: Answer, day: Day, opening: string) =>
  defineServices(
    { shop: () => shop(), ...servicesOf(day) },
    {
      name: "shop",
      crashes: "both",
      // Midnight falls between the first try of an order and its repeats.
      startDate: "2025-01-15T23:59:59.400Z",
      view: viewOf(day),
      picture: pictureOf(day, opening),
    },
  );

/** The run goes on after the last customer has left, because a shop may still charge a card then. */
const afterHoursMs = 12_000;

export function optionsOf(day: Day) {
  const { visits, losses = [], delays = [], moves = [], isSlow, hasWideLinks } = day;
  const timeMs = day.endMs ?? visits.at(-1)!.atMs + afterHoursMs;
  const catalogs = catalogHosts(day);
  return {
    nodes: ["shop", ...catalogs, "stock", "bank", "directory", ...peopleOf(day)],
    model: systemModel({
      timing: asynchronous(),
      clocks: perfectClocks,
      failures: crashStop({ f: catalogs.length }),
      links: links({
        latency: uniform({ betweenMs: isSlow ? [180, 186] : [32, 38] }),
        loss: 0,
        bandwidth: { bytesPerMs: hasWideLinks ? 5_000 : 50, queueBytes: 10_000_000 },
      }),
    }),
    faults: [
      ...losses.map(({ from, to, nth }) => drop(from, to, { nth })),
      ...moves.map(({ atMs }, place) => crash(catalogs[place]!, { atMs })),
      ...delays.map(({ from, to, nth }) => delay(from, to, { nth, forMs: 300 })),
      ...partitionsOf(day),
    ],
    // On a long day, a shop's own timers need more events.
    until: { timeMs, events: 20_000 + Math.ceil(timeMs / 20) },
  };
}

function partitionsOf({ outage }: Day) {
  if (outage === undefined) return [];
  const { hosts, atMs, forMs, losesOnlyAnswers } = outage;
  const cut = losesOnlyAnswers ? { from: hosts, to: ["shop"] } : { groups: [["shop"], hosts] };
  return [partition(cut, { atMs, forMs })];
}

function firstComplaint(day: Day, run: Run) {
  const execution = executionOf(run, { limit: Infinity });
  const calls = callsIn(execution);
  const [first] = [
    ...wrongCharges(day, calls),
    ...earlyRetries(calls),
    ...wrongShipments(day, calls),
    ...highBill(day, calls),
    ...unhappyCustomers(day, calls, execution),
  ].sort((a, b) => a.event - b.event);
  if (first === undefined) return null;
  const { says, ...details } = first;
  return fails(says, details);
}
