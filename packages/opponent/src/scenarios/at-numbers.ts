/** Generates scenarios in which one `any.upTo` gives a number of the answer's code, or one of its neighbors. Chance rarely hits those. */
import { createPlainScenario, joinWaves } from "./customers.ts";
import { type Any, createAny, findPick, PLAIN_PICKS } from "./picks.ts";
import type { Picks, Scenario } from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** Only this many numbers are tried for each choice, the largest first. */
const MOST_NUMBERS = 12;

export function* generateAtNumbers(scene: Scene, numbers: readonly number[]): Generator<Scenario> {
  const plain = createPlainScenario(scene);
  const arrive = (...all: Picks[]) => joinWaves([all.map((picks) => ({ gapMs: 0, picks }))]);
  for (const picks of aimPicks(numbers, (any) => scene.state?.({ any }))) yield { ...plain, picks };
  const { request } = scene;
  if (request === undefined) return;
  const ask = (any: Any) => request({ id: "1", atMs: 0, any, earlier: [] });
  for (const picks of aimPicks(numbers, ask)) yield { ...plain, customers: arrive(picks) };
  if (scene.mostCustomers === 1) return;
  // Some choices exist only for a later customer.
  const earlier = [{ at: "", facts: {}, ...ask(createAny(PLAIN_PICKS)), atMs: 0 }];
  for (const picks of aimPicks(numbers, (any) => request({ id: "2", atMs: 0, any, earlier })))
    yield { ...plain, customers: arrive(PLAIN_PICKS, picks) };
}

function aimPicks(numbers: readonly number[], choose: (any: Any) => unknown): Picks[] {
  const limits: number[] = [];
  choose({
    of(first) {
      limits.push(0);
      return first;
    },
    upTo(most) {
      limits.push(most);
      return 0;
    },
  });
  return limits
    .slice(0, PLAIN_PICKS.length)
    .flatMap((most, place) =>
      listValues(numbers, most).map((value) => PLAIN_PICKS.with(place, findPick(value, most))),
    );
}

function listValues(numbers: readonly number[], most: number): number[] {
  const aims = numbers
    .filter((number) => number <= most)
    .toSorted((a, b) => b - a)
    .slice(0, MOST_NUMBERS)
    .map(Math.floor);
  const values = new Set(aims.flatMap((aim) => [aim + 1, aim, aim - 1]));
  return [...values].filter((value) => value > 0 && value < most);
}
