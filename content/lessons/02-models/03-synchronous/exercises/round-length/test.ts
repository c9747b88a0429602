import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { simulate } from "lightcone/simulation";

const _networks = [
  { deltaMs: 50, skewMs: 0 },
  { deltaMs: 50, skewMs: 20 },
  { deltaMs: 8, skewMs: 30 },
  { deltaMs: 120, skewMs: 1 },
  { deltaMs: 2, skewMs: 0.25 },
];

/** The slowest run on a network, with the largest difference between the clocks. */
const _worst = ({ deltaMs, skewMs }: { deltaMs: number; skewMs: number }) =>
  simulate(greetings(roundLength(deltaMs, skewMs), skewMs), { nodes: 2, model: slowest(deltaMs) }).drawn({
    as: "space-time",
    narrate({ node, from, received, timer, state, timeMs }) {
      if (timer !== null) return state.round <= 3 && `At ${timeMs} ms, ${node} starts round ${state.round}.`;
      if (received === null) return undefined;
      const verdict = received.round < state.round ? ", which has already ended that round" : " in time";
      return `At ${timeMs} ms, ${from}'s message for round ${received.round} reaches ${node}${verdict}.`;
    },
  });

/** One millisecond more than necessary is allowed, after rounding up. */
const _isShort = (networks: typeof _networks) => {
  for (const { deltaMs, skewMs } of networks) {
    const wastedMs = roundLength(deltaMs, skewMs) - (deltaMs + skewMs);
    if (roundLength(deltaMs, skewMs) > Math.ceil(deltaMs + skewMs) + 1)
      return fails(
        `If messages take ${deltaMs} ms and clocks differ by ${skewMs} ms, each round wastes ${Math.round(wastedMs)} ms.`,
      );
  }
  return true;
};

judge({
  "no message is late, even with slow messages and different clocks": () => {
    const late = _networks.find((network) => _worst(network).violations.length > 0);
    if (!late) return true;
    const isLateAnyway = _networks.some(({ deltaMs }) => roundLength(deltaMs, 0) < deltaMs);
    const reason = isLateAnyway ? "shorter than a message" : "clocks";
    const { deltaMs, skewMs } = late;
    return fails(
      `If messages take ${deltaMs} ms and clocks differ by ${skewMs} ms, a message arrives after your round of ${roundLength(deltaMs, skewMs)} ms is over.`,
      { reason, shows: _worst(late) },
    );
  },
  "with equal clocks, a round wastes no time": () => _isShort(_networks.slice(0, 1)),
  "with different clocks, a round wastes no time": () => _isShort(_networks.slice(1)),
  "the round is also right on much faster and much slower networks": () =>
    overInputs(roundLength, (pick) => {
      const network = { deltaMs: pick.integer(1, 2_400_000) / 4, skewMs: pick.integer(0, 2_400_000) / 4 };
      const { deltaMs, skewMs } = network;
      return {
        args: [deltaMs, skewMs],
        check: (roundMs) => (roundMs >= deltaMs + skewMs ? _isShort([network]) : "A message can be late."),
      };
    }),
});
