/** Runs examples of the manual, each as a module of its own. */
import { format } from "node:util";
import * as checkers from "@lightcone/checkers";
import * as drill from "@lightcone/checkers/drill";
import * as examine from "@lightcone/checkers/examine";
import * as impossibility from "@lightcone/checkers/impossibility";
import * as judge from "@lightcone/checkers/judge";
import * as transactions from "@lightcone/checkers/transactions";
import * as diagrams from "@lightcone/diagrams";
import * as mdx from "@lightcone/mdx";
import * as cells from "@lightcone/cells";
import * as inputs from "@lightcone/cells/inputs";
import * as abd from "@lightcone/protocols/abd";
import * as floodSet from "@lightcone/protocols/flood-set";
import * as hashRing from "@lightcone/protocols/hash-ring";
import * as ping from "@lightcone/protocols/ping";
import * as raft from "@lightcone/protocols/raft";
import * as runtime from "@lightcone/cells/runtime";
import * as simulation from "@lightcone/simulation";
import * as draft from "@lightcone/simulation/draft";
import { transform } from "esbuild";
import { expect, vi } from "vitest";
// eslint-disable-next-line lightcone/boundaries -- the guides use the public entry point, which a higher layer assembles
import * as root from "../../../../apps/cli/src/root.ts";
import type { Example } from "./examples.ts";

/** The modules that examples can import. */
const modules: Readonly<Record<string, object>> = {
  lightcone: root,
  "lightcone/checkers": checkers,
  "lightcone/checkers/drill": drill,
  "lightcone/checkers/examine": examine,
  "lightcone/checkers/impossibility": impossibility,
  "lightcone/checkers/judge": judge,
  "lightcone/checkers/transactions": transactions,
  "lightcone/diagrams": diagrams,
  "lightcone/mdx": mdx,
  "lightcone/cells": cells,
  "lightcone/cells/inputs": inputs,
  "lightcone/protocols/abd": abd,
  "lightcone/protocols/flood-set": floodSet,
  "lightcone/protocols/hash-ring": hashRing,
  "lightcone/protocols/ping": ping,
  "lightcone/protocols/raft": raft,
  "lightcone/cells/runtime": runtime,
  "lightcone/simulation": simulation,
  "lightcone/simulation/draft": draft,
};

/** Programs outside of this repository import `lightcone/simulation`. */
function load(name: string): object {
  const found = modules[name.replace(/^@/, "")];
  if (found === undefined) throw new Error(`An example imports "${name}": add it to run-examples.ts.`);
  return found;
}

const AsyncFunction = (async () => {}).constructor as new (
  ...parts: string[]
) => (...given: unknown[]) => Promise<void>;

/**
 * Runs an example and those that continue it. Returns the text that each of them printed. A line
 * `expression; // => value` is an expectation.
 */
export async function run(examples: readonly Example[]): Promise<readonly string[]> {
  const source = examples.map(({ code }) => `begin();\n${code}`).join("\n");
  const checked = source.replaceAll(/^(.+); \/\/ => (.+)$/gm, "expect($1).toEqual($2);");
  const { code } = await transform(checked, { loader: "ts", format: "esm" });
  // An example may repeat an earlier import, as a cell must. esbuild then keeps only the last one, so imports move to the top.
  const imports = /^import (\{[^}]*\}) from ("[^"]+");$/gm;
  const loads = [...code.matchAll(imports)].map(
    ([, names, module]) => `const ${names!.replaceAll(" as ", ": ")} = load(${module});`,
  );
  const body = [...loads, code.replaceAll(imports, "")].join("\n");
  const printed: string[] = [];
  const log = vi.spyOn(console, "log").mockImplementation((...words: unknown[]) => {
    printed.push(`${printed.pop() ?? ""}${format(...words)}\n`);
  });
  try {
    await new AsyncFunction("load", "begin", "expect", body)(load, () => printed.push(""), expect);
  } finally {
    log.mockRestore();
  }
  return printed;
}
