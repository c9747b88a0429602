import { judge, overSeeds } from "lightcone/checkers/judge";
import { ping } from "lightcone/protocols/ping";
import { crash, crashStop, delay, simulate, synchronous, systemModel } from "lightcone/simulation";

const _model = systemModel({ timing: synchronous({ deltaMs: 40 }), failures: crashStop({ f: 1 }) });
const _options = { nodes: 3, model: _model, seed: 1, until: { timeMs: 1000 } };
const _detector = ping(settings);

/** Both messages of the first round with B are as slow as the model allows. */
const _slowest = [delay("A", "B", { nth: 1, forMs: 40 }), delay("B", "A", { nth: 1, forMs: 40 })];

judge({
  "no node is suspected wrongly, in 20 executions by chance": () =>
    overSeeds(_detector, _options, { count: 20 }),

  "no node is suspected wrongly, though messages are as slow as they may be": () =>
    simulate(_detector, { ..._options, faults: _slowest }),

  "a crash is suspected within 300 ms": () => {
    const run = simulate(_detector, {
      ..._options,
      faults: [crash("B", { atMs: 450 })],
      until: { timeMs: 750 },
    });
    return run.worldAt(run.metrics.events - 1).nodes[0]!.state!.suspected.includes("B") || "It is not.";
  },

  "at most 20 messages are sent a second": () =>
    simulate(_detector, { ..._options, until: { timeMs: 999 } }).metrics.sent <= 20 || "It sends more.",
});
