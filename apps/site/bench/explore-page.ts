/** The page of `explore.bench.mjs`: it runs a cell in the sandbox and measures the time. */
import { createSandbox, type EntryPointCode } from "@lightcone/sandbox";

const sandbox = createSandbox({ url: "/sandbox/index.html" });

async function timeCell(
  source: string,
  entryPoints: readonly EntryPointCode[],
): Promise<{ ms: number; text: string }> {
  const startMs = performance.now();
  const { outputs, error } = await sandbox.run(
    { chain: [{ id: "cell", source }], seed: 1, budget: 1e9 },
    {},
    entryPoints,
  );
  const [output] = outputs;
  return {
    ms: performance.now() - startMs,
    text: error?.message ?? (output?.kind === "value" ? output.text : ""),
  };
}

declare global {
  var timed: typeof timeCell;
}
globalThis.timed = timeCell;
