/** The part of `everywhere.ts` that a test can judge without a second engine. */
import * as kernel from "@lightcone/simulation";
import { executeChain } from "../src/runtime/execute-chain.ts";
import { samples } from "./samples.ts";
import { reportOf } from "./toy-library.ts";

/** The number of inputs, out of 20,000, for which a function of `Math` in a cell and the kernel's function differ. */
function differencesFromKernel(name: "exp" | "log" | "pow"): string {
  const numbers = samples(20_000);
  const library = {
    modules: () => ({ kernel: { ofKernel: kernel[name], numbers } }),
    present: () => null,
  };
  const source = `import { numbers, ofKernel } from "kernel";
    const exponents = [0, -1, 0.5, 3, -2.5, 1e-3, 40];
    numbers.filter((x, n) => {
      const y = n % 2 === 0 ? exponents[n % 7] : numbers[n - 1] % 20;
      return !Object.is(Math.${name}(x, y), ofKernel(x, y));
    }).length`;
  const { outputs, error } = executeChain(
    { chain: [{ id: "a", source }], seed: 1, budget: 1 },
    { library, realm: globalThis },
  );
  return error?.message ?? JSON.stringify(outputs);
}

export const knownResults = {
  differencesFromKernel: (["exp", "log", "pow"] as const).map(differencesFromKernel),
  places: [
    reportOf("\n\n  const f = (x: number): number => { throw new Error(String(x)); };\n  f(1)"),
    reportOf(
      "const f = (text: string | null) => text!.length;",
      "// one\nconst later: number = 1;\n f(null)",
    ),
    reportOf('import { fail }\n from "toy";\n\nfail("in the library");'),
  ],
};
