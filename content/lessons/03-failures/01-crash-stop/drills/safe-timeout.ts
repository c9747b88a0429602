import { defineDrill, type DrillRandom, exchangeSketch, field } from "lightcone/checkers/drill";
import { defineProtocol, delay, effects, simulate, steady } from "lightcone/simulation";

type Message = { type: "Ping" } | { type: "Pong" } | { type: "Heartbeat" };
type Timer = "timeout" | "answer" | "beat";
type Bounds = { periodMs: number; leastMs: number; mostMs: number };

const { send, setTimer, cancelTimer } = effects<Message, Timer>();

/** A watches B: with one ping if `workMs` is given, and else with heartbeats. */
function detector(timeoutMs: number, periodMs: number, workMs?: number) {
  const watch = setTimer("timeout", { afterMs: timeoutMs });
  const beat = [send("A", { type: "Heartbeat" }), setTimer("beat", { afterMs: periodMs })];
  const start =
    workMs === undefined ? { A: [], B: beat } : { A: [send("B", { type: "Ping" }), watch], B: [] };
  return defineProtocol<string, Message, Timer>({
    name: "failure detector",
    view: (role) => ({ role }),
    init: ({ self }) => (self === "A" ? ["trusts B", ...start.A] : ["running", ...start.B]),
    onMessage: {
      Ping: (state) => [state, setTimer("answer", { afterMs: workMs! })],
      Pong: () => ["trusts B", cancelTimer("timeout")],
      Heartbeat: () => ["trusts B", watch],
    },
    onTimer: {
      timeout: () => ["suspects B"],
      answer: (state) => [state, send("A", { type: "Pong" })],
      beat: (state) => [state, ...beat],
    },
    always: { "no running node is suspected": (nodes) => nodes.every(({ state }) => state !== "suspects B") },
  });
}

function pings({ periodMs, leastMs, mostMs }: Bounds, random: DrillRandom) {
  const workMs = 5 * random.integer(1, 6);
  const safeMs = 2 * mostMs + workMs;
  return {
    rule:
      `A pings B every ${periodMs} ms, and suspects B if the Pong isn't back within the timeout. ` +
      `B takes 0 to ${workMs} ms to answer.`,
    messages: [
      { from: "A", label: "Ping", sent: "0 ms" },
      { from: "B", label: "Pong" },
      { from: "A", label: "Ping", sent: `${periodMs} ms` },
    ],
    safeMs,
    slowest: `The slowest Ping, answer and Pong take ${mostMs} + ${workMs} + ${mostMs} = ${safeMs} ms.`,
    slips: new Map([
      [2 * mostMs, "You left out the time that B takes to answer."],
      [mostMs + workMs, "You counted only one of the two messages."],
      [periodMs + safeMs, "The timer starts with the Ping, so the period doesn't count."],
    ]),
    unwatchedMs: periodMs - leastMs,
    worstCrash: `At worst, B answers a Ping ${leastMs} ms after it was sent, and crashes at once. The next Ping leaves ${periodMs - leastMs} ms later`,
    slowestRun: (timeoutMs: number) =>
      simulate(detector(timeoutMs, periodMs, workMs), { nodes: 2, model: steady({ latencyMs: mostMs }) }),
  };
}

function heartbeats({ periodMs, leastMs, mostMs }: Bounds) {
  const safeMs = periodMs + mostMs - leastMs;
  return {
    rule:
      `B sends a heartbeat every ${periodMs} ms. A restarts its timer whenever one arrives, ` +
      "and suspects B if the timer runs out.",
    messages: [0, 1, 2].map((count) => ({ from: "B", label: "Heartbeat", sent: `${count * periodMs} ms` })),
    safeMs,
    slowest: `If a slow heartbeat follows a fast one, they arrive ${periodMs} + ${mostMs} − ${leastMs} = ${safeMs} ms apart.`,
    slips: new Map([
      [periodMs, "Heartbeats leave at even intervals, but they don't arrive that way."],
      [periodMs + mostMs, `The heartbeat that started the timer took at least ${leastMs} ms, too.`],
      [2 * mostMs, "A heartbeat makes no round trip."],
    ]),
    unwatchedMs: mostMs,
    worstCrash: `At worst, B crashes right after it sends a heartbeat. That heartbeat arrives ${mostMs} ms later`,
    slowestRun: (timeoutMs: number) =>
      simulate(detector(timeoutMs, periodMs), {
        nodes: 2,
        model: steady({ latencyMs: leastMs }),
        faults: [delay("B", "A", { nth: 2, forMs: mostMs })],
        until: { timeMs: periodMs + mostMs + 1 },
      }),
  };
}

export default defineDrill((random) => {
  const periodMs = 50 * random.integer(4, 9);
  const leastMs = 5 * random.integer(1, 4);
  const mostMs = 10 * random.integer(3, 8);
  const bounds = { periodMs, leastMs, mostMs };
  const method = random.chance(0.5) ? pings(bounds, random) : heartbeats(bounds);
  const { safeMs, slowest, unwatchedMs, worstCrash } = method;
  const detectionMs = unwatchedMs + safeMs;
  const detection = `${worstCrash} and starts the timer: ${unwatchedMs} + ${safeMs} = ${detectionMs} ms.`;

  const timeout = field.number({
    label: "Shortest safe timeout",
    unit: "ms",
    key: safeMs,
    explain(given) {
      const why = `${method.slips.get(given) ?? ""} ${slowest}`.trim();
      if (given > safeMs) return `${given} ms is safe, but longer than necessary. ${why}`;
      // A run can't show a timer that fires at once, or a difference of less than a millisecond.
      if (given < 1 || given > safeMs - 1) return `${given} ms is too short. ${why}`;
      return {
        text: `${why} In this run, A waits only your ${given} ms, and suspects B although B is running.`,
        picture: method.slowestRun(given).drawn({ as: "space-time" }),
      };
    },
  });
  return {
    question:
      `${method.rule} Every message takes ${leastMs} to ${mostMs} ms, even if its sender crashes. Clocks are perfect, ` +
      "and a message that arrives just as the timer runs out is in time.\n" +
      "What is the shortest timeout with which A never suspects a running B? With that timeout, how long can a crash go unnoticed?",
    picture: exchangeSketch({
      nodes: ["A", "B"],
      messages: method.messages.map((message) => ({
        ...message,
        label: `${message.label}, ${leastMs}–${mostMs} ms`,
      })),
    }),
    fields: {
      timeout,
      detection: field.number({
        label: "Longest time from crash to suspicion",
        unit: "ms",
        key: detectionMs,
        explain(given, answerTo) {
          if (given === unwatchedMs + answerTo(timeout))
            return "This is right for your timeout, so correct that first.";
          if (given === answerTo(timeout)) return `The timer doesn't start at the crash. ${detection}`;
          return `It ${given < detectionMs ? "can take longer than" : "never takes"} ${given} ms. ${detection}`;
        },
      }),
    },
    worked: `${slowest} A has to wait that long.\n${detection}`,
  };
});
