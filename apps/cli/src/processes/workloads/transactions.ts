import { z } from "zod";
import type { Random } from "../random.ts";
import type { Settings } from "../settings.ts";
import { keyPool } from "./keys.ts";
import type { Operation, Workload } from "./workload.ts";

type Step = readonly [f: string, key: number, value: number | null];

/** Transactions of reads and one kind of write. `readValue` describes the result of a read. */
export function transactions(write: "append" | "w", readValue: z.ZodType) {
  const shape = z.object({ txn: z.array(z.tuple([z.string(), z.unknown(), z.unknown()])) });
  const isAnswer = ([f, key, value]: Step, answer: readonly unknown[]) =>
    answer[0] === f &&
    answer[1] === key &&
    (f === "r" ? readValue.safeParse(answer[2]).success : answer[2] === value);
  const transaction = (steps: readonly Step[]): Operation => ({
    f: "txn",
    fields: { txn: steps },
    value: steps,
    reply: shape
      .transform(({ txn }) => txn)
      .refine(
        (txn) => txn.length === steps.length && steps.every((step, i) => isAnswer(step, txn[i]!)),
        `"txn" must repeat the steps of the request, with ${write === "w" ? "a value" : "a list"} or null for each read`,
      ),
  });
  return (settings: Settings, random: Random): Workload => {
    const keys = keyPool(settings, random);
    const nextStep = (): Step =>
      random.chance(0.5) ? ["r", keys.forRead(), null] : [write, ...keys.forWrite()];
    return {
      step: (call) =>
        call(transaction(Array.from({ length: 1 + random.below(settings.maxTransactionLength) }, nextStep))),
      async finish(call) {
        for (const key of keys.sample()) await call(transaction([["r", key, null]]));
      },
      writes: [() => transaction([[write, ...keys.forWrite()]])],
      allowsFollowers: true,
    };
  };
}
