import { code, input, type Template, text } from "./blocks.ts";

export const inputs: Template = {
  id: "inputs",
  description: "Change a timeout with a slider, and see the run follow at once.",
  notebook: {
    title: "A run with sliders",
    blocks: [
      text(`
Node A pings B, and suspects B if no answer arrives in time. A short timeout notices a crash early, but it also suspects
a node that is only slow.

A cell reads an input by its name, like a constant. The cell runs again whenever the input changes.
`),
      input({
        kind: "slider",
        name: "timeoutMs",
        label: "Timeout",
        unit: "ms",
        min: 10,
        max: 190,
        step: 10,
        value: 60,
      }),
      input({
        kind: "slider",
        name: "deltaMs",
        label: "Longest delay",
        unit: "ms",
        min: 10,
        max: 90,
        step: 10,
        value: 50,
      }),
      input({ kind: "toggle", name: "crashes", label: "B crashes", value: false }),
      input({ kind: "seed", name: "seed", label: "Seed", value: 1 }),
      code(
        "detector",
        "A failure detector",
        `
import { ping } from "lightcone/protocols/ping";
import { crash, crashStop, simulate, synchronous, systemModel } from "lightcone/simulation";

simulate(ping({ timeoutMs }), {
  nodes: 2,
  model: systemModel({ timing: synchronous({ deltaMs }), failures: crashStop({ f: 1 }) }),
  faults: crashes ? [crash("B", { atMs: 500 })] : [],
  until: { timeMs: 1000 },
  seed,
});
`,
      ),
      text(`
**Try it.** Find the shortest timeout with which A suspects nobody wrongly, whatever the seed. How does it depend on the
longest delay? Then let B crash, and see how long A needs to notice.
`),
    ],
  },
};
