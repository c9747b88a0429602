/** Stores counterexamples as probes, and replays them against another answer. */
import type { Probe } from "@lightcone/base";
import { movesIn } from "@lightcone/contract/moves";
import { type Meter, Mistake, replay, type Run } from "@lightcone/simulation";
import { casesOf, type CheckFailure, isLive, untilException } from "@lightcone/simulation/parts";
import type { Refutation } from "./plays/judge-play.ts";
import { createSimulator, type OpponentTurn } from "./plays/play.ts";
import type { Edit } from "./rules/turns.ts";
import { createPlainScenario } from "./scenarios/customers.ts";
import { playScenario } from "./scenarios/play.ts";
import type { Scenario } from "./scenarios/scenario.ts";
import { readScene, type Scene } from "./scenarios/stage.ts";
import { settle } from "./plays/settle.ts";

/** The names and the words of its moves would quote the messages of the wrong answer, so a play keeps only their edits. */
type StoredPlay = Pick<Refutation, "case" | "choiceSeed"> & {
  readonly edits?: readonly Edit[];
  /** The time of the last move, and the end of the run, in microseconds. */
  readonly times?: readonly [now: number, until: number];
};

type Stored = { readonly play: StoredPlay } | { readonly scenario: Partial<Scenario> };

/** The most events of one play. A scenario has limits of its own. */
const LONGEST_PLAY = 6_000;

/** No further probe begins after this many events. */
const MOST_EVENTS = 40_000;

/** A probe gives no verdict, so its failure is believed sooner. */
const SETTLE_LIMITS = { events: 200, eventsForTimeout: 1_000 };
const SHORT_TAIL = 200;

export function storePlay({ case: index, choiceSeed, turns }: Refutation): Probe {
  const last = movesIn(turns).length === 0 ? undefined : turns.at(-1);
  const play: StoredPlay = {
    ...(index !== undefined && { case: index }),
    ...(choiceSeed !== undefined && { choiceSeed }),
    ...(last && {
      edits: turns.flatMap(({ edits }) => edits.map(({ edit }) => edit)),
      times: [last.now.micros, last.until],
    }),
  };
  return { data: { play } };
}

/** A strike finds its message by its place. The text of the call would fit no other answer, and would quote this one. */
export function storeScenario(scene: Scene, scenario: Scenario): Probe {
  const plain = createPlainScenario(scene);
  const byPlace = {
    ...scenario,
    addressedBy: "place",
    customers: scenario.customers.map((customer) => omitUsual(customer, plain.customers[0])),
    strikes: scenario.strikes.map((strike) => ({ ...strike, address: { place: strike.address.place } })),
  };
  return { data: { scenario: omitUsual(byPlace, plain) } };
}

const omitUsual = (fields: object, usual: object = {}) =>
  Object.fromEntries(
    Object.entries(fields).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(Reflect.get(usual, name)),
    ),
  );

/** For each probe, the checks that fail and their reasons, as text; null if none fails. */
export function replayProbes(scene: Run, probes: readonly Probe[], meter: Meter): (string | null)[] {
  let spent = 0;
  function spend(events: number): void {
    spent += events;
    meter.spend(0, "looking for a known mistake");
  }
  return probes.map(({ data }) => {
    if (spent > MOST_EVENTS) return "no end";
    const stored = data as Stored;
    try {
      return "play" in stored
        ? replayPlay(scene, stored.play, spend)
        : replayScenario(readScene(scene)!, stored.scenario, spend);
    } catch {
      return null; // the probe does not fit this scene, or the messages of this answer
    }
  });
}

function replayScenario(scene: Scene, stored: Partial<Scenario>, spend: Meter["spend"]): string | null {
  const plain = createPlainScenario(scene);
  const customers = stored.customers?.map((customer) => ({ ...plain.customers[0], ...customer }));
  const scenario = { ...plain, ...stored, ...(customers && { customers }) };
  const options = { shortTail: SHORT_TAIL, isHasty: true };
  const { failures, cost } = playScenario(scene, scenario, { spend: () => spend(0) }, options);
  spend(cost);
  return failures === null ? "no end" : listFailures(failures);
}

function replayPlay(scene: Run, play: StoredPlay, spend: Meter["spend"]): string | null {
  let events = 0;
  const meter: Meter = {
    spend(more) {
      spend(more);
      events += more;
      if (events > LONGEST_PLAY) throw new Mistake("This probe takes too many events.");
    },
  };
  const { choiceSeed } = play;
  const chosen = play.case === undefined ? scene : casesOf(scene)[play.case]!;
  const options = {
    hasClocks: chosen.options.model.clocks.kind !== "none",
    endsWhenQuiescent: isLive(chosen.protocol),
  };
  try {
    const run =
      choiceSeed === undefined ? chosen : untilException(() => replay(chosen, { choiceSeed }, meter));
    const simulator = createSimulator(
      run.drawn({ narrate: () => undefined, view: () => ({}), label: () => "" }),
      meter,
    );
    const { execution, ending } = settle(simulator, simulator.after(listTurns(play)), SETTLE_LIMITS, options);
    const { appearance, violations } = execution;
    if (ending === "threw" || ending === "unjudged") return ending;
    const failures = (appearance?.checks ?? []).map(({ failure }) => failure);
    return listFailures(failures) ?? violations[0]?.property ?? ending;
  } catch (error) {
    if (events > LONGEST_PLAY) return "no end";
    throw error;
  }
}

function listTurns({ edits = [], times }: StoredPlay): OpponentTurn[] {
  if (times === undefined) return [];
  const [micros, until] = times;
  return [{ now: { micros }, edits: edits.map((edit) => ({ edit })), until }];
}

function listFailures(failures: readonly (Pick<CheckFailure, "reason"> | undefined)[]): string | null {
  if (!failures.some(Boolean)) return null;
  return JSON.stringify(failures.map((failure) => (failure ? (failure.reason ?? "") : null)));
}
