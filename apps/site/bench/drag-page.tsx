/** The page of `drag.bench.mjs`: a slider, a protocol, and a run with 5 nodes and 2,000 events. */
import { Cell, Notebook, Slider } from "@lightcone/components";
import type { LessonInput } from "@lightcone/lessons";
import { createSandbox } from "@lightcone/sandbox";
import { createRoot } from "react-dom/client";

const position = { line: 1, column: 1 };
const cell = (id: string, source: string) => ({
  ...{ id, source, position, seed: 1, budget: 100_000 },
  ...{ title: null, expectThrows: null, expectError: null },
});

const cells = [
  cell(
    "balls",
    `import { defineProtocol, effects } from "@lightcone/simulation";

type Ball = { readonly type: "Ball"; readonly hops: number };
const { send } = effects<Ball>();

/** A node that receives a ball throws one back. At first, each of the five nodes throws a ball to each other node. */
const balls = defineProtocol<{ readonly received: number }, Ball>({
  name: "balls",
  init: ({ peers }) => [{ received: 0 }, ...peers.map((to) => send(to, { type: "Ball", hops: 0 }))],
  onMessage: {
    Ball: ({ received }, { hops }, { from }) => [{ received: received + 1 }, send(from, { type: "Ball", hops: hops + 1 })],
  },
  onTimer: {},
});`,
  ),
  cell(
    "run",
    `import { simulate, synchronous, systemModel } from "@lightcone/simulation";

const model = systemModel({ timing: synchronous({ deltaMs: delta }) });
show(simulate(balls, { nodes: 5, model, until: { timeMs: 1e9, events: 2000 } }), \`delta is \${delta}\`);`,
  ),
];
const inputs: readonly LessonInput[] = [
  {
    ...{ kind: "slider", name: "delta", label: "Longest delay", unit: "ms", position },
    ...{ min: 1, max: 500, step: 1, value: 50 },
  },
];

createRoot(document.querySelector("#root")!).render(
  <main>
    <h1>Balls</h1>
    <Notebook
      lesson={{ slug: "balls", cells, inputs }}
      urls={{ sandbox: "/sandbox/index.html", entryPoints: "/doors.json" }}
    >
      <Slider name="delta" />
      {cells.map(({ id, source }) => (
        <Cell
          key={id}
          id={id}
          recorded={null}
          highlighted={`<pre tabindex="0"><code>${source.replaceAll("<", "&lt;")}</code></pre>`}
        />
      ))}
    </Notebook>
  </main>,
);

/** The chain of the cell `run` with another value of the input, to run it in the sandbox without the page. */
const chainOf = (delta: number) => [
  { id: "input.delta", source: `const delta: number = ${delta};` },
  ...cells.map(({ id, source }) => ({ id, source })),
];

/** The milliseconds of each run, for `count` runs in the same worker or in new ones. */
async function timeRuns(verb: "run" | "rerun", count: number): Promise<number[]> {
  const sandbox = createSandbox({ url: "/sandbox/index.html" });
  const times = [];
  for (let n = 0; n < count; n += 1) {
    const begun = performance.now();
    const { error } = await sandbox[verb]({ chain: chainOf(50 + n), seed: 1, budget: 100_000 });
    if (error !== null) throw new Error(error.message);
    times.push(performance.now() - begun);
  }
  sandbox.dispose();
  return times;
}

/** Moves the slider by one step in each frame, and measures the time between pictures and between frames. */
async function drag(ms: number) {
  const slider = document.querySelector<HTMLInputElement>("input[type=range]")!;
  const { set } = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value")!;
  const shown = () => document.querySelector("#cell-run figcaption")?.textContent ?? "";
  const nextFrame = () => new Promise<number>((resolve) => requestAnimationFrame(resolve));
  const drawnAt: number[] = [];
  const frames: number[] = [];
  let caption = shown();
  let value = slider.valueAsNumber;
  const begun = await nextFrame();
  for (let last = begun; last - begun < ms;) {
    value = value === 500 ? 1 : value + 1;
    set!.call(slider, String(value));
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    const now = await nextFrame();
    frames.push(now - last);
    last = now;
    if (shown() !== caption) drawnAt.push(now);
    caption = shown();
  }
  const released = performance.now();
  while (shown() !== `delta is ${value}`) await nextFrame();
  return {
    updates: drawnAt.slice(1).map((at, place) => at - drawnAt[place]!),
    frames,
    settledMs: performance.now() - released,
  };
}

declare global {
  var bench: { readonly timeRuns: typeof timeRuns; readonly drag: typeof drag };
}
globalThis.bench = { timeRuns, drag };
