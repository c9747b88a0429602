/** Three clients call one server, with timeouts, retries and 2% loss. A case has ten runs or one long run. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { loadService } from "@lightcone/cli/node";
import { defineServices } from "@lightcone/services";
import { lossy, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { longer } from "../report.ts";
import type { Workload } from "../workload.ts";

/** This file runs as part of a bundle in another folder. */
const manifest = createRequire(import.meta.url).resolve("@lightcone/bench/package.json");

const nodes = ["server", "client1", "client2", "client3"];
const model = systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0.02 }) });

async function cases(title: string, file: string, server: string): Promise<Workload> {
  const path = join(manifest, "../src/workloads/services", file);
  const protocol = defineServices({
    server: await loadService(path, { export: server }),
    client: await loadService(path, { export: "client" }),
  });
  const run = (length: number, trace: boolean) => {
    const work = { events: 0, runs: 10 / length, messages: 0 };
    const until = { timeMs: 1e9, events: 10_000 * length };
    for (let seed = 1; seed <= work.runs; seed++) {
      const { metrics } = simulate(protocol, { nodes, model, seed, until, trace });
      work.events += metrics.events;
      work.messages += metrics.delivered;
    }
    return work;
  };
  const ofLength = (length: number, trace: boolean) => () => {
    run(1, trace); // warms V8 up
    return () => run(length, trace);
  };
  const both = (name: string, trace: boolean) => ({
    [name]: { lightcone: ofLength(1, trace) },
    [longer(name)]: { lightcone: ofLength(10, trace) },
  });
  return { ...both(title, false), ...both(`${title} with a trace`, true) };
}

export default {
  ...(await cases("plain services", "plain.js", "server")),
  ...(await cases("a growing store", "plain.js", "storing")),
  ...(await cases("Hono and p-retry", "packages.js", "server")),
} satisfies Workload;
