/** Node itself says what a service must do: the same programs run there, as a loaded module, and with the globals of cells. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { defineServices, web } from "@lightcone/services";
import { compile, helperName, placeInStack } from "@lightcone/services/compile";
import { simulate, synchronous, systemModel } from "@lightcone/simulation";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { everywhere, inModules } from "./fixtures/programs.js";
import { loadService } from "./load.ts";

const file = join(import.meta.dirname, "fixtures/programs.js");

const asModule = async () => ({
  caller: await loadService(file, { export: "caller" }),
  api: await loadService(file, { export: "startServer" }),
});

function asCell() {
  const source = `${readFileSync(file, "utf8").replace(/^export /gm, "")}
    return { caller: callerOf(everywhere), api: startServer };`;
  const { code } = compile(source, { siteOf: () => null, isShared: true });
  const services = new Function(helperName, ...Object.keys(web), `"use strict";${code}`)(
    web.compiled,
    ...Object.values(web),
  );
  for (const service of Object.values(services)) service[placeInStack] = () => {};
  return services;
}

let inNode;
beforeAll(() => {
  const options = { env: { ...process.env, TZ: "UTC", LC_ALL: "en_US.UTF-8" }, stdio: "pipe" };
  inNode = JSON.parse(execFileSync(process.execPath, [join(file, "../in-node.js")], options));
  vi.stubEnv("TZ", "America/St_Johns"); // the machine's zone must not matter
});
afterAll(() => vi.unstubAllEnvs());

describe.each([
  ["a loaded module", asModule, { ...everywhere, ...inModules }],
  ["a cell", asCell, everywhere],
])("%s gives the results of Node", (_, load, programs) => {
  let simulated;
  beforeAll(async () => {
    const model = systemModel({ timing: synchronous({ deltaMs: 2 }) });
    const run = simulate(defineServices(await load(), { crashes: "both" }), {
      nodes: ["caller", "api1", "api2"],
      model,
    });
    simulated = JSON.parse(run.worldAt(run.metrics.events - 1).nodes[0].state.results);
  });

  test.each(Object.keys(programs))("%s", (name) => {
    expect(inNode[name].length).toBeGreaterThan(0);
    expect(simulated[name]).toEqual(inNode[name]);
  });
});
