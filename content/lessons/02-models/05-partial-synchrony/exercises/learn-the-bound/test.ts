import { fails, judge } from "lightcone/checkers/judge";
import { heartbeat, mistakesIn, suspicionsOf } from "lightcone/protocols/failure-detectors";
import {
  crash,
  crashStop,
  delay,
  executionOf,
  type Fault,
  simulate,
  systemModel,
  unknownBounds,
} from "lightcone/simulation";

const _deltas = [5, 50, 200, 500];
const _seeds = Array.from({ length: 10 }, (_, i) => i + 1);

/** Two nodes on a network with this bound, which they do not know. B crashes at the worst moment: right after a heartbeat. */
const _watch = (deltaMs: number, seed: number, delays: readonly Fault[] = []) =>
  simulate(heartbeat({ periodMs: 100, firstTimeoutMs: 100, learn }), {
    nodes: 2,
    model: systemModel({
      timing: unknownBounds({ deltaMs: [deltaMs, deltaMs] }),
      failures: crashStop({ f: 1 }),
    }),
    faults: [crash("B", { atMs: 4001 }), ...delays],
    seed,
    until: { timeMs: 6000 },
  }).drawn({
    view({ suspected, timeoutMs }, { self }) {
      if (self !== "A") return {};
      return {
        role: suspected.length > 0 ? "suspects B" : "trusts B",
        timeout: `${Math.round(timeoutMs["B"]!)} ms`,
      };
    },
    narrate({ node, before, state, down, timeMs }) {
      if (node !== "A" || !before || before.suspected.length === state.suspected.length) return undefined;
      const timeout = `${Math.round(state.timeoutMs["B"]!)} ms`;
      if (state.suspected.length === 0)
        return `A heartbeat arrives after all. A's next timeout is ${timeout}.`;
      const truth = down.includes("B") ? `crashed ${Math.round(timeMs - 4001)} ms ago` : "is running";
      return `After ${timeout} of silence, A suspects B, which ${truth}.`;
    },
  });

/** A's last event up to this time. */
const _eventAt = (run: ReturnType<typeof _watch>, timeMs: number) =>
  executionOf(run).events.findLastIndex(({ node, at }) => node === 0 && at <= Math.round(1000 * timeMs));

/** The worst case for δ = 500 ms: six heartbeats of B arrive together, and then there are 600 ms of silence. */
const _inSixes = Array.from({ length: 40 }, (_, i) =>
  delay("B", "A", { nth: i + 1, forMs: Math.max(1, 500 - 100 * ((i + 5) % 6)) }),
);

const _runs = [
  ..._deltas.flatMap((deltaMs) => _seeds.map((seed) => ({ deltaMs, run: _watch(deltaMs, seed) }))),
  { deltaMs: 500, run: _watch(500, 1, _inSixes) },
];

/** The timeout when it has become longer than every silence. No silence is longer than a period and δ together. */
const _learned = (deltaMs: number) => {
  let timeoutMs = 100;
  for (let mistakes = 0; mistakes < 100 && timeoutMs < 100 + deltaMs; mistakes++)
    timeoutMs = learn(timeoutMs);
  return timeoutMs;
};

judge({
  "A wrongly suspects B at most three times": () => {
    const counted = _runs.map(({ deltaMs, run }) => {
      const mistakes = mistakesIn(suspicionsOf(run)).filter(({ by }) => by === "A");
      return { deltaMs, run, mistakes: mistakes.length, fourth: mistakes[3] };
    });
    const worst = counted.reduce((most, one) => (one.mistakes > most.mistakes ? one : most));
    if (worst.mistakes <= 3) return true;
    const step = (timeoutMs: number) => learn(timeoutMs) - timeoutMs;
    const isGrowing = step(300) > step(100);
    const reason =
      worst.mistakes > 12 || _learned(500) < 600
        ? "again and again"
        : isGrowing
          ? "growing steps"
          : "too often";
    return fails(
      `With δ = ${worst.deltaMs} ms, A raises ${worst.mistakes} false alarms about B, but only three are allowed.`,
      {
        reason,
        shows: worst.run,
        event: _eventAt(worst.run, worst.fourth!.fromMs),
      },
    );
  },

  "if B crashes, A suspects it permanently within 200 ms + 3δ, for δ = 5, 50, 200 and 500 ms": () => {
    const late = _runs.find(({ deltaMs, run }) => {
      const last = suspicionsOf(run).suspicions.findLast(({ by }) => by === "A");
      return !last || last.toMs !== null || last.fromMs > 4201 + 3 * deltaMs;
    });
    if (!late) return true;
    const isConstant = learn(100) === learn(300);
    return fails(
      `With δ = ${late.deltaMs} ms, A has ${200 + 3 * late.deltaMs} ms to suspect the crashed B for good, but it misses that deadline.`,
      {
        reason: isConstant ? "as on a slow network" : "too long",
        shows: late.run,
      },
    );
  },

  "the timeout stays short enough for that deadline, for every δ up to 500 ms": () => {
    const tooLong = Array.from({ length: 500 }, (_, i) => i + 1).find(
      (deltaMs) => _learned(deltaMs) > 200 + 2 * deltaMs,
    );
    if (tooLong === undefined) return true;
    return fails(
      `With δ = ${tooLong} ms, the timeout can grow to ${Math.round(_learned(tooLong))} ms, and it starts only when the last heartbeat arrives.`,
      { reason: "a little too long" },
    );
  },
});
