import { code, type Template, text } from "./blocks.ts";

export const systemModels: Template = {
  id: "system-models",
  description: "Run one protocol under four models, and see which assumptions it needs.",
  notebook: {
    title: "Compare system models",
    blocks: [
      text(`
FloodSet reaches consensus in rounds: all nodes exchange the values that they know, and decide after the last round. It
assumes that every message arrives within its round. Here are four models, and only the first one promises that.
`),
      code(
        "models",
        "One protocol and four models",
        `
import { floodSet } from "lightcone/protocols/flood-set";
import { asynchronous, lossy, partiallySynchronous, synchronous, systemModel } from "lightcone/simulation";

const consensus = floodSet({ inputs: [0, 1, 1], f: 1, roundMs: 100 });

const models = {
  synchronous: systemModel({ timing: synchronous({ deltaMs: 50 }) }),
  "lossy links": systemModel({ timing: synchronous({ deltaMs: 50 }), links: lossy({ probability: 0.4 }) }),
  "partially synchronous": systemModel({ timing: partiallySynchronous({ gstMs: 500, deltaMs: 50 }) }),
  asynchronous: systemModel({ timing: asynchronous({ medianMs: 100 }) }),
};
`,
      ),
      text(`
The same seeds run under each model. The nodes always agree in the synchronous model, and they sometimes disagree in
each of the others.
`),
      code(
        "disagreements",
        "How often do nodes disagree?",
        `
import { agreement } from "lightcone/protocols/flood-set";
import { sweep } from "lightcone/simulation";

const results = Object.entries(models).map(([name, model]) => {
  const { failed } = sweep(consensus, { nodes: 3, model }, { from: 1, count: 100 });
  return { name, model, ...failed[agreement]! };
});

({
  chart: "bars",
  x: { label: "System model" },
  y: { label: "Runs with a disagreement", unit: "%" },
  points: results.map(({ name, hits, runs }) => [name, (100 * hits) / runs]),
});
`,
      ),
      text(`
A sweep remembers the first seed that failed. The picture of that run names the assumptions that its model lacks.
`),
      code(
        "first-failure",
        "One disagreement",
        `
import { simulate } from "lightcone/simulation";

const broken = results.find(({ firstSeed }) => firstSeed !== null);

if (broken) show(simulate(consensus, { nodes: 3, model: broken.model, seed: broken.firstSeed! }), broken.name);
else show("The nodes agreed in every run.");
`,
      ),
      text(`
**Try it.** Make the rounds five times as long. Under which models does that help? Is a rare disagreement the same as
none?
`),
    ],
  },
};
