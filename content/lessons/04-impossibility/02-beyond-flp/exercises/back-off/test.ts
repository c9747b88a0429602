import { fails, judge } from "lightcone/checkers/judge";
import { asynchronous, constant, type Delay, links, simulate, systemModel } from "lightcone/simulation";

const _model = systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 10 }) }) });

/** The duration of each of 1,000 executions in milliseconds, sorted. 1,001 means that no node has won in time. */
const _times = Array.from({ length: 1000 }, (_, i) => {
  const until = { timeMs: 1001 };
  const run = simulate(duel(pause), { nodes: 3, model: _model, seed: i + 1, until, trace: false });
  return run.metrics.endedAt / 1000;
}).sort((a, b) => a - b);

/** The largest difference between two pauses. */
const _spreadMs = (delay: Delay) => {
  if ("betweenMs" in delay) return delay.betweenMs[1] - delay.betweenMs[0];
  return "exponentialMs" in delay ? 2 * delay.exponentialMs : 0;
};

judge({
  "in each of 1,000 executions, a node wins within 1,000 ms": () => {
    const late = _times.filter((time) => time > 1000).length;
    if (late === 0) return true;
    const says =
      late === 1000 ? "No node wins in any of them." : `In ${late} of them, no node has won by then.`;
    const spreadMs = _spreadMs(pause);
    return fails(says, { reason: spreadMs === 0 ? "equal" : spreadMs < 40 ? "narrow" : "long" });
  },

  "at least half of them take no longer than 100 ms": () =>
    _times[499]! <= 100 || `Half of them take ${Math.floor(_times[499]!)} ms or longer.`,
});
