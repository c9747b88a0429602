import { judge } from "lightcone/checkers/judge";

judge({
  "Ada asks only once": () =>
    [20, 50, 200].every((delayMs) => questionsIn(talk(patienceFor(delayMs), delayMs)) === 1) ||
    "She asks again, although the answer is on its way.",

  "she waits at most three times as long as a message takes": () =>
    [20, 50, 200].every((delayMs) => patienceFor(delayMs) <= 3 * delayMs) || "She waits longer.",
});
