import { serviceModel } from "lightcone/checkers/judge";
import { stepping } from "lightcone/simulation";
import type { Answer } from "../../checks/applications.ts";
import {
  acquire,
  competing,
  growingTokens,
  lockChecks,
  mutualExclusion,
  release,
} from "../../checks/lock.ts";
import { every, times } from "../../checks/store.ts";

/** Each clock is wrong by a fixed amount, because a run ends before the first adjustment. */
const model = { ...serviceModel(1), clocks: stepping({ errorMs: 2_000, everyMs: 1_000_000 }) };

export const checks = (answer: Answer) =>
  lockChecks(answer, (history) => mutualExclusion(history) ?? growingTokens(history), {
    "tokens-grow": {
      sentence: "each turn of one client has a greater token",
      scripts: { c1: times(12, () => every(5, acquire("door"), release("door"))).flat() },
    },
    "tokens-in-order": {
      sentence: "tokens grow from holder to holder, whatever their clocks say",
      scripts: competing,
      model,
      seeds: 20,
    },
    "tokens-under-faults": {
      sentence: "tokens grow despite restarts and a bad network",
      scripts: competing,
      harsh: ["restarts", "crashes", "loss", "stragglers", "duplicates"],
      seeds: 50,
    },
  });
