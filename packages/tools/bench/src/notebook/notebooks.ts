/** Notebooks of small cells, of which every fifth simulates a ping. */
import { type CodeBlock, encodeLink, limits } from "@lightcone/mdx/notebook";

export type Sample = { readonly title: string; readonly cells: number; readonly fragment: string };

const imports = `import { simulate, synchronous, systemModel } from "lightcone";
import { ping } from "lightcone/protocols/ping";
`;

/** In a chain, each cell uses the name that the cell before it defines. */
function sourceOf(place: number, isChain: boolean): string {
  const name = `count${place}`;
  const definition = `const ${name} = ${isChain && place > 0 ? `count${place - 1}` : place} + 1;`;
  if (place % 5 < 4) return `${definition}\n2 * ${name};`;
  return `${imports}
${definition}
const _model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
simulate(ping(), { nodes: 2, model: _model, seed: ${name}, until: { timeMs: 300 } });`;
}

function sampleOf(cells: number, isChain: boolean): Sample {
  const title = `${cells} ${isChain ? "cells in a chain" : "independent cells"}`;
  const blocks = Array.from({ length: cells }, (_, place): CodeBlock => ({
    kind: "code",
    id: `code-${place + 1}`,
    source: sourceOf(place, isChain),
    seed: 1,
    budget: 100_000,
    title: null,
    expectThrows: null,
    expectError: null,
  }));
  const fragment = encodeLink({ notebook: { title, blocks }, release: "1", fingerprints: {}, faults: [] });
  return { title, cells, fragment };
}

export const samples: readonly Sample[] = [false, true].flatMap((isChain) =>
  [25, 125, limits.blocks].map((cells) => sampleOf(cells, isChain)),
);
