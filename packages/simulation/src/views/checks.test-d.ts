/** Checks need no annotations, and know the type of the states. */
import type { Run } from "../runs/run.ts";

declare const run: Run<{ readonly likes: number }>;

run.drawn({
  checks: {
    "every like is counted": ({ A }, answers) => A?.likes === answers.length || "A like is missing.",
    thanked: {
      sentence: "everybody is thanked",
      check: (_, answers, { down }) =>
        down.length > 0 || answers.every(({ result }) => result.includes("thanks")),
    },
    // @ts-expect-error The states have no such field.
    "nobody dislikes it": ({ A }) => A?.dislikes === 0,
    // @ts-expect-error A check must return something.
    "it returns nothing": () => {},
  },
  cases: { "On another day": run, "In a crowd": [run, run] },
}) satisfies Run;
