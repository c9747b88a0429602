/** Compiles services from a text, as the runtime does with a cell. */
import { constant, crashRecovery, links, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { compile, helperName, placeInStack } from "../src/compile/compile.ts";
import { defineServices, web } from "../src/index.ts";

/** `code` ends with `return { name: service }`. */
export function servicesIn(code, options) {
  const { compiled, ...globals } = web;
  const siteOf = (line) => `line ${line} of test`;
  const body = `"use strict";${compile(code, { siteOf, isShared: true }).code}`;
  const services = new Function(helperName, "NativePromise", ...Object.keys(globals), body)(
    compiled,
    Promise,
    ...Object.values(globals),
  );
  for (const service of Object.values(services)) service[placeInStack] = () => {};
  return { protocol: defineServices(services, options), nodes: Object.keys(services) };
}

/** Every message takes 10 ms. */
export const model = systemModel({
  timing: synchronous({ deltaMs: 10 }),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashRecovery({ f: 1 }),
});

/** Runs services with the defaults of a cell. */
export function runOf(code, options = {}) {
  const { protocol, nodes } = servicesIn(code, { crashes: "machine", startDate: "1970-01-01" });
  return simulate(protocol, { nodes, model, ...options });
}

export const lastState = (run, node) =>
  run.worldAt(run.metrics.events - 1).nodes.find(({ id }) => id === node).state;
