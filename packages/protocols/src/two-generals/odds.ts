/** The exact odds of a plan: it simulates every set of caught messengers and weights it with its probability. */
import {
  constant,
  drop,
  links,
  Mistake,
  pow,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions, requireRanges, share, whole } from "@lightcone/simulation/parts";
import { type Options, twoGenerals } from "./two-generals.ts";

/** The number of letters, and of messengers for each letter. */
export type Plan = Pick<Options, "letters" | "messengers">;

/** The probabilities that neither general attacks, that one attacks alone, and that both attack. */
export type Odds = { readonly nobody: number; readonly alone: number; readonly both: number };

const mostMessengers = 12;
const latencyMs = 10;
const withoutLoss = systemModel({
  timing: synchronous({ deltaMs: latencyMs }),
  links: links({ latency: constant({ ms: latencyMs }), loss: 0 }),
});

/** One fault for each messenger, which catches it: A writes the odd letters, B the even ones. */
const messengersOf = ({ letters, messengers }: Plan) =>
  Array.from({ length: letters * messengers }, (_, i) => {
    const letter = Math.floor(i / messengers);
    const nth = Math.floor(letter / 2) * messengers + (i % messengers) + 1;
    return letter % 2 === 0 ? drop("A", "B", { nth }) : drop("B", "A", { nth });
  });

/**
 * The odds if each messenger is caught with probability `caught`, rounded to five decimals.
 *
 * @example
 * [1, 2, 4].map((letters) => oddsOf({ letters, messengers: 1 }, 0.2));
 */
export function oddsOf(plan: Plan, caught: number): Odds {
  checkedOptions("oddsOf", plan, ["letters", "messengers"]);
  requireRanges("oddsOf", {
    letters: [plan.letters, whole(0, 1_000)],
    messengers: [plan.messengers, whole(0, 1_000)],
    caught: [caught, share],
  });
  const all = messengersOf(plan);
  if (all.length > mostMessengers)
    throw new Mistake(
      `This plan has ${all.length} messengers, and oddsOf can try at most ${mostMessengers}: use fewer letters or messengers.`,
    );
  const attack = [0, 0, 0]; // nobody, one, both
  for (let pattern = 0; pattern < 2 ** all.length; pattern++) {
    const faults = all.filter((_, i) => (pattern >> i) % 2 === 1);
    const run = simulate(twoGenerals(plan), { nodes: 2, model: withoutLoss, seed: 1, faults });
    const { nodes } = run.worldAt(run.metrics.events - 1);
    const attackers = nodes.filter(({ state }) => state?.decision === "attack").length;
    attack[attackers]! += pow(caught, faults.length) * pow(1 - caught, all.length - faults.length);
  }
  const [nobody, alone, both] = attack.map((sum) => Math.round(1e5 * sum) / 1e5);
  return { nobody: nobody!, alone: alone!, both: both! };
}
