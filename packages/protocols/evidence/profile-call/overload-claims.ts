/** Published results about overload, and the computations that check them. */
import { goodput, meanOf } from "../../src/profile-call/metastable.ts";
import { claim, type Claim } from "../claim.ts";
import { callsAtTheBottom } from "./retry-layers.ts";
import * as sources from "./sources.ts";
import { sentForEachAccepted } from "./throttling.ts";

export const claims: readonly Claim[] = [
  claim({
    id: "profile-call.retry-layers",
    sentence:
      "If each of five layers tries three times, one request becomes 3^5 = 243 calls to the lowest layer.",
    source: sources.retries,
    published: [{ at: { layers: 5, tries: 3 }, figures: { calls: 243 } }],
    tolerance: { grade: "G0" },
    defaults: { layers: 5, tries: 3 },
    compute: ({ layers, tries }) => ({
      figures: { calls: { value: callsAtTheBottom(layers, tries) } },
      checked: "counted, call by call",
    }),
  }),

  claim({
    id: "profile-call.throttling",
    sentence:
      "Clients that throttle themselves with K = 2 send an overloaded backend two requests for each one that it accepts, at five times and at ten times its capacity.",
    source: sources.reliability,
    published: [5, 10].map((load) => ({ at: { load }, figures: { "sent for each accepted": 2 } })),
    tolerance: { grade: "G3", relative: 0.02 },
    defaults: { load: 10, k: 2, capacity: 20, periods: 600, seed: 1 },
    compute: ({ load, k, capacity, periods, seed }) => ({
      figures: {
        "sent for each accepted": {
          value: sentForEachAccepted(load, k, { capacity, seconds: periods, seed }),
        },
      },
      checked: `${periods} seconds`,
    }),
  }),

  claim({
    id: "profile-call.metastable",
    sentence:
      "At 60% load, a server works well until it is down for ten seconds. Then three tries for each request keep it so busy that no answer is in time again. A retry budget of one in ten requests prevents this, and so does a server that drops requests nobody waits for any more. Computed for this course.",
    source: sources.metastable,
    published: (
      [
        [0.3, "none", "no", 0.3],
        [0.6, "none", "no", 0],
        [0.6, "a tenth", "no", 0.6],
        [0.6, "none", "yes", 0.6],
      ] as const
    ).map(([load, budget, dropsExpired, after]) => ({
      at: { load, budget, dropsExpired },
      figures: { before: load, after },
    })),
    tolerance: { grade: "G3", absolute: 0.02 },
    defaults: { load: 0.6, budget: "none", dropsExpired: "no", tries: 3, outage: 10, seed: 1 },
    compute({ load, budget, dropsExpired, tries, outage, seed }) {
      const good = goodput(
        [
          { seconds: 200, load },
          { seconds: outage, load, isUp: false },
          { seconds: 300, load },
        ],
        {
          tries,
          budget: budget === "none" ? null : { earned: 0.1, saved: 10 },
          dropsExpired: dropsExpired === "yes",
        },
        seed,
      );
      const end = good.length;
      return {
        figures: { before: { value: meanOf(good, 0, 200) }, after: { value: meanOf(good, end - 200, end) } },
        checked: `${end} seconds`,
      };
    },
  }),
];
