/** Node itself says what a service must do: the same programs run there, as a loaded module, and with the globals of cells. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { shrink } from "@lightcone/checkers";
import { defineServices, web } from "@lightcone/services";
import { compile, helperName, placeInStack } from "@lightcone/services/compile";
import {
  asynchronous,
  constant,
  crash,
  crashRecovery,
  drop,
  links,
  perfectClocks,
  restart,
  selfCheck,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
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
  ["a loaded module", asModule, { ...everywhere, ...inModules }, "process"],
  ["a loaded module whose machines can die", asModule, { ...everywhere, ...inModules }, "machine"],
  ["a cell", asCell, everywhere, "process"],
])("%s gives the results of Node", (_, load, programs, crashes) => {
  let simulated;
  beforeAll(async () => {
    const model = systemModel({ timing: synchronous({ deltaMs: 2 }) });
    const run = simulate(defineServices(await load(), { crashes }), {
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

describe("a loaded module's call without a signal", () => {
  const model = systemModel({
    timing: asynchronous(),
    clocks: perfectClocks,
    links: links({ latency: constant({ ms: 10 }), loss: 0 }),
    failures: crashRecovery({ f: 1 }),
  });

  async function runCall(path, { faults = [], seed = 2, init = {}, always = {} } = {}) {
    const env = { URL: `http://api${path}`, INIT: JSON.stringify(init) };
    const caller = await loadService(file, { export: "patientCaller", env });
    const api = await loadService(file, { export: "startServer" });
    const until = { timeMs: 3_600_000 };
    return simulate(defineServices({ caller, api }, { always }), {
      nodes: ["caller", "api"],
      model,
      faults,
      seed,
      until,
    });
  }

  const stateOf = (run) => run.worldAt(run.metrics.events - 1).nodes[0].state;
  const down = (atMs) => crash("api", { atMs });

  test.each([
    ["its handler hangs", "/never", []],
    ["its answer is lost", "/text", [drop("api", "caller", { nth: 1 })]],
    ["the machine dies after it has arrived", "/never", [down(15)]],
  ])("reaches Node's limit of 300 s if %s", async (_, path, faults) => {
    const run = await runCall(path, { faults });
    expect(stateOf(run)).toMatchObject({ end: inNode.reachLimits[0], afterMs: 300_000, waitsFor: [] });
    expect(selfCheck(run)).toBeNull();
  });

  test("has a story that names the limit", async () => {
    const always = { "the call never ends": ([caller]) => caller.state.end === undefined };
    const { story } = shrink(await runCall("/never", { always }));
    expect(story).toContain("caller gives up on a call at Node's time limit");
  });

  test("reaches Node's limit of 10 s if the machine is dead", async () => {
    const run = await runCall("/text", { faults: [down(5), restart("api", { atMs: 20_000 })] });
    const end = JSON.parse(JSON.stringify(inNode.reachLimits[1]).replace("timeout: 1ms", "timeout: 10000ms"));
    expect(stateOf(run)).toMatchObject({ end, afterMs: 10_000, waitsFor: [] });
    expect(selfCheck(run)).toBeNull();
  });

  test("is refused at once with an odd seed, which stops only the process", async () => {
    const { end, afterMs } = stateOf(await runCall("/text", { faults: [down(5)], seed: 1 }));
    expect([end[3][2], afterMs]).toEqual(["ECONNREFUSED", 20]);
  });

  test("leaves no timer after its answer", async () => {
    const run = await runCall("/text");
    expect(stateOf(run)).toMatchObject({ end: 200, afterMs: 20 });
    expect(run.worldAt(run.metrics.events - 1).timeMs).toBe(20);
  });

  test("gets the status 500 if the handler passes on an aborted body", async () => {
    expect(stateOf(await runCall("/stale")).end).toBe(500);
  });

  test.each(["dispatcher", "integrity"])("cannot have the option %s", async (name) => {
    await expect(runCall("/text", { init: { [name]: "a" } })).rejects.toThrow(`the option ${name} of fetch`);
  });
});
