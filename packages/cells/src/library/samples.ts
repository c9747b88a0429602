/**
 * Cells that a waiting worker runs, so that its code is compiled before the reader presses Run. Together they use the
 * syntax and the parts of the kernel that most cells of a course use.
 */
const counter = `import {
  asynchronous, closedLoop, constant, crash, crashStop, defineProtocol, effects, links, partiallySynchronous, simulate,
  storyOf, sweep, synchronous, systemModel,
} from "lightcone/simulation";

type State = { readonly count: number; readonly heard: readonly string[] };
type Message = { readonly type: "Ping"; readonly count: number } | { readonly type: "Pong" };
const { send, broadcast, setTimer, reply } = effects<Message, "tick">();

/** Each node counts the pings of the others. */
function counted(state: State, from: string): State {
  if (state.heard.includes(from)) return { ...state, count: state.count + 1 };
  return { count: state.count > 0 ? state.count : 1, heard: [...state.heard, from] };
}

const counter = defineProtocol<State, Message, "tick">({
  name: "counter",
  init: () => [{ count: 0, heard: [] }, setTimer("tick", { betweenMs: [5, 15] })],
  onTimer: { tick: (state, { peers }) => [state, ...broadcast(peers, { type: "Ping", count: state.count })] },
  onMessage: {
    Ping: (state, _, { from }) => [counted(state, from), send(from, { type: "Pong" })],
    Pong: (state) => [state],
  },
  onRequest: (state, { id }) => [state, reply(id, state.count)],
  always: { "no count is negative": (nodes) => nodes.every(({ state }) => state.count >= 0) },
  sometimes: { "a ping is counted": (nodes) => nodes.some(({ state }) => state.count > 0) },
});
`;

export const samples: readonly string[] = [
  `${counter}
const model = systemModel({ timing: synchronous({ deltaMs: 10 }) });
const workload = closedLoop({ clients: 1, operations: 2, mix: [{ operation: { f: "read" } }] });
show(simulate(counter, { nodes: 3, model, workload, seed: 1, until: { timeMs: 100 } }), "A run");`,

  `${counter}
const model = systemModel({
  timing: partiallySynchronous({ gstMs: 20, deltaMs: 10 }),
  links: links({ latency: constant({ ms: 5 }) }),
});
const options = { nodes: 3, model, until: { timeMs: 100 } };
show(sweep(counter, options, { from: 1, count: 2, measure: ({ metrics }) => ({ messages: metrics.sent }) }));
for (const seed of [1, 2]) console.log(\`Seed \${seed}:\`, simulate(counter, { ...options, seed }).metrics);
({ nodes: ["A", "B"].map((name, index) => ({ name, index })) });`,

  `${counter}
const model = systemModel({ timing: asynchronous(), failures: crashStop({ f: 1 }) });
const faults = [crash("West", { atMs: 30 })];
const run = simulate(counter, { nodes: ["North", "East", "West"], model, faults, until: { timeMs: 100 } });
show(run);
console.log(storyOf(run));
({ fingerprint: run.fingerprint, nodes: run.worldAt(5).nodes });`,
];

/**
 * A sweep of a protocol whose names and states are its own. An engine that had seen only one protocol would optimize the
 * kernel for that one, and start over with the reader's.
 */
const createSweepSample = (
  kind: number,
) => `import { defineProtocol, effects, sweep, synchronous, systemModel } from "lightcone/simulation";

const { send, setTimer } = effects();
const protocol = defineProtocol({
  name: "kind ${kind}",
  init: () => [${["null", "0", `{ field${kind}: [] }`][kind % 3]}, setTimer("timer${kind}", { betweenMs: [0, 50] })],
  onTimer: { timer${kind}: (state, { peers }) => [state, send(peers[0], { type: "Ask${kind}" })] },
  onMessage: {
    Ask${kind}: (_, message, { from }) => [from, send(from, { type: "Answer" })],
    Answer: (state) => [state],
  },
  always: { always${kind}: (nodes) => nodes.length > 0 },
  sometimes: { sometimes${kind}: (nodes) => nodes.some(({ state }) => state === "B") },
});
const model = systemModel({ timing: synchronous({ deltaMs: 5 }) });
sweep(protocol, { nodes: ${kind % 2 === 0 ? 3 : '["B", "C", "D"]'}, model }, { from: 1, count: 60 }).runs;`;

/**
 * Further samples for a worker that expects a cell with this word. They run long enough for the engine to optimize the
 * code, which would be wasted on most cells.
 */
export const samplesByWord: Readonly<Record<string, readonly string[]>> = {
  sweep: Array.from({ length: 8 }, (_, kind) => createSweepSample(kind)),
};
