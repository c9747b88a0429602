import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { ping, type State } from "lightcone/protocols/ping";
import {
  crash,
  crashStop,
  delay,
  type Fault,
  Mistake,
  simulate,
  synchronous,
  systemModel,
} from "lightcone/simulation";

for (const name of ["periodMs", "timeoutMs"] as const) {
  const ms: unknown = settings[name];
  if (typeof ms === "number" && Number.isFinite(ms) && ms > 0) continue;
  const given = typeof ms === "string" ? `the text "${ms}"` : String(ms);
  throw new Mistake(`settings.${name} is ${given}: give a number of milliseconds above 0.`);
}

const _model = systemModel({ timing: synchronous({ deltaMs: 40 }), failures: crashStop({ f: 1 }) });
const _options = { nodes: 3, model: _model, until: { timeMs: 2000 } };
const _ping = ping(settings);

/** The scenes of failed checks use the same words as the lesson's game. */
const _detector: typeof _ping = {
  ..._ping,
  always: {
    "A suspects no running node": (nodes) =>
      nodes.every(({ id, up }) => !up || !nodes.some(({ state }) => state?.suspected.includes(id))),
  },
  explain: {
    "A suspects no running node": (_, { state: { suspected } }) =>
      `A gives up after ${settings.timeoutMs} ms and takes ${suspected.join(" and ")} for dead, although nobody has crashed.`,
  },
  label: ({ type }) => type,
  view({ waitingFor, suspected }, { self }) {
    if (self !== "A") return { role: "healthy" };
    if (suspected.length > 1) return { role: "“B and C are dead”" };
    if (suspected.length > 0) return { role: `“${suspected[0]} is dead”` };
    return { role: waitingFor.length > 0 ? `waits for ${waitingFor.join(" and ")}` : "“both are alive”" };
  },
  picture: {
    opening: "A pings B and C, and starts its timeout.",
    narrate({ timer, state, states, message, from }) {
      if (message?.type === "Pong") return `${from}'s answer arrives.`;
      const { suspected, round } = state as State;
      if (timer !== "timeout" || suspected.length === 0) return undefined;
      const late = suspected[0]!;
      const slow =
        states[late]?.["round"] === round
          ? `${late}'s Pong has made it back`
          : `its Ping has even reached ${late}`;
      return `A's timeout expires before ${slow}.`;
    },
  },
};

/** In the first rounds, every message to and from B is as slow as the model allows. */
const _slowest = [1, 2, 3].flatMap((nth) => [
  delay("A", "B", { nth, forMs: 40 }),
  delay("B", "A", { nth, forMs: 40 }),
]);

/** B answers at once and then crashes. After no other moment does it take longer until A suspects B. */
const _quick = Array.from({ length: 100 }, (_, i) => [
  delay("A", "B", { nth: i + 1, forMs: 0.001 }),
  delay("B", "A", { nth: i + 1, forMs: 0.001 }),
]).flat();
const _justAnsweredMs = Math.ceil(400 / settings.periodMs) * settings.periodMs + 0.003;

/** Milliseconds from the crash of B until A suspects B; null if A never does. */
const _noticedAfter = (atMs: number, delays: readonly Fault[] = []): number | null => {
  const until = { timeMs: atMs + settings.periodMs + settings.timeoutMs + 100 };
  const run = simulate(_detector, { ..._options, until, seed: 1, faults: [...delays, crash("B", { atMs })] });
  for (let event = 0; event < run.metrics.events; event++) {
    const { timeMs, nodes } = run.worldAt(event);
    if (timeMs >= atMs && nodes[0]!.state!.suspected.includes("B")) return timeMs - atMs;
  }
  return null;
};

judge({
  "A suspects no running node, in 100 random runs": () => overSeeds(_detector, _options, { count: 100 }),

  "A suspects no running node, even if messages are as slow as the model allows": () =>
    simulate(_detector, { ..._options, seed: 1, faults: _slowest }),

  "A suspects a crashed node within 300 ms": () => {
    const times = Array.from({ length: 50 }, (_, i) => _noticedAfter(400 + 10 * i));
    times.push(_noticedAfter(_justAnsweredMs, _quick));
    const isNever = times.includes(null);
    const longest = Math.ceil(Math.max(...times.map((time) => time ?? 0)));
    if (isNever) return fails("B crashes, and A never suspects it.", { reason: "never" });
    // The timeout is to blame if no period that the last check allows can make up for it.
    const reason = settings.timeoutMs > 100 ? "late by timeout" : "late by period";
    return (
      longest <= 300 ||
      fails(`If B crashes at the worst moment, A needs ${longest} ms to notice.`, { reason })
    );
  },

  "the nodes send at most 20 messages per second": () => {
    const { sent } = simulate(_detector, { ..._options, seed: 1, until: { timeMs: 3999 } }).metrics;
    return sent <= 80 || `They send about ${Math.round(sent / 4)} messages per second.`;
  },
});
