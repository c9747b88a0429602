/** One short test, many times: the bank's first answer is lost, and the shop asks again. Both sides run the same module. */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { loadService } from "@lightcone/cli/node";
import { defineServices } from "@lightcone/services";
import { drop, lossy, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { install } from "@sinonjs/fake-timers";
import type { Contestant, Workload } from "../workload.ts";

type Facts = { readonly receipt?: { readonly calls: number; readonly charges: number } };
type Result = { readonly passes: boolean; readonly sent: number; readonly lost: number };

/** This file runs as part of a bundle in another folder. */
const manifest = createRequire(import.meta.url).resolve("@lightcone/bench/package.json");
const payment = new URL("src/workloads/services/payment.js", pathToFileURL(manifest));

const isPaidOnce = ({ receipt }: Facts) => receipt?.calls === 2 && receipt.charges === 1;

const protocol = defineServices<Facts>(
  {
    shop: await loadService(payment, { export: "shop" }),
    bank: await loadService(payment, { export: "bank" }),
  },
  {
    eventually: {
      "the order is paid once": { withinMs: 1_000, holds: ([payer]) => isPaidOnce(payer!.state) },
    },
  },
);

function testWithLightcone(): Result {
  const { violations, metrics } = simulate(protocol, {
    nodes: ["shop", "bank"],
    model: systemModel({ timing: synchronous({ deltaMs: 20 }), links: lossy({ probability: 0 }) }),
    faults: [drop("bank", "shop", { nth: 1 })],
    trace: false,
  });
  return { passes: violations.length === 0, sent: metrics.sent, lost: metrics.lost };
}

const { shop, bank } = (await import(payment.href)) as {
  shop(context: { report(facts: Facts): void }): Promise<void>;
  bank(): (request: Request) => Promise<Response>;
};

async function testWithFakeTimers(): Promise<Result> {
  const realFetch = globalThis.fetch;
  const clock = install({ toFake: ["setTimeout", "clearTimeout"] });
  const handle = bank();
  const result = { passes: false, sent: 0, lost: 0 };
  globalThis.fetch = async (url: RequestInfo | URL, { signal, ...init }: RequestInit = {}) => {
    result.sent++;
    const response = await handle(new Request(url, init));
    result.sent++;
    if (result.lost > 0) return response;
    result.lost++;
    const { promise, reject } = Promise.withResolvers<Response>();
    signal!.addEventListener("abort", () => reject(signal!.reason));
    return promise;
  };
  try {
    const paying = shop({ report: (facts) => (result.passes = isPaidOnce(facts)) });
    await clock.nextAsync();
    await paying;
    return result;
  } finally {
    clock.uninstall();
    globalThis.fetch = realFetch;
  }
}

async function repeat(test: () => Result | Promise<Result>, runs: number) {
  const work = { runs, passes: 0, messages: 0, lost: 0 };
  for (let run = 0; run < runs; run++) {
    const { passes, sent, lost } = await test();
    work.passes += Number(passes);
    work.messages += sent;
    work.lost += lost;
  }
  return work;
}

function caseOf(runs: number) {
  const contestant =
    (test: () => Result | Promise<Result>): Contestant =>
    async () => {
      await repeat(test, 10); // Node loads `Request` at its first use
      return () => repeat(test, runs);
    };
  return { lightcone: contestant(testWithLightcone), "fake timers": contestant(testWithFakeTimers) };
}

export default {
  "a retry after a lost answer, 1,000 times": caseOf(1_000),
  "a retry after a lost answer, 10,000 times": caseOf(10_000),
} satisfies Workload;
