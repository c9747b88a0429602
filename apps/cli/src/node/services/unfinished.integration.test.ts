/** After the faults, the clients of `testService` come back to the operations that the faults have left unfinished. */
import { judgmentText, testService } from "@lightcone/checkers/judge";
import { deep } from "@lightcone/config/covered";
import { defineServices } from "@lightcone/services";
import { closedLoop } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { loadService } from "./load.ts";

const file = new URL("./fixtures/timings/claim.js", import.meta.url);
const nodes = ["api", "database", "gateway"];
const mix = [{ operation: { method: "POST", path: "/pay" } }];

async function test(env, { withinMs, ...options } = {}) {
  const services = {};
  for (const name of nodes) services[name] = await loadService(file, { export: name, env });
  const eventually = { "no key stays claimed": { withinMs, holds: ([, { state }]) => state.claimed === 0 } };
  const protocol = defineServices(services, withinMs ? { eventually } : {});
  return judgmentText(
    testService(protocol, { nodes, specification: null, mix, seeds: deep(5, 100), ...options }),
  );
}

const passed = /^✓[^?]*$/;

it("finds a key that stays claimed, tells its request, and says what to do", async () => {
  const text = await test({}, { seeds: 100 });
  expect(text).toMatch(/^✗.*\n {2}No progress: .* keeps repeating that request with the same key/);
  expect(text).toMatch(/let that claim expire.*mayRefuse: \["POST \/pay"\]/);
  const [, id] = /repeats request (\S+) for .* still gets 409 \1 is in progress/.exec(text);
  expect(text).toContain(`POST /claim ${id} → 200 yours`);
  const seed = Number(/seed (-?\d+)/.exec(text)[1]);
  expect(await test({}, { seed, shrink: false })).toMatch(/^✗/);
});

it.each([
  ["30000", undefined],
  ["60000", 70_000],
  ["600", 2_000],
])("passes if a later request takes over a claim after %s ms (deadline: %s)", async (LEASE_MS, withinMs) =>
  expect(await test({ LEASE_MS }, { withinMs })).toMatch(passed),
);

it("does not extend the deadline of a property, or of the recovery", async () => {
  const env = { LEASE_MS: "30000" };
  expect(await test(env, { withinMs: 10_000, shrink: false })).toMatch(
    /“no key stays claimed” is never true[^]*led to it:\n {4}The oldest request that a fault left open is/,
  );
  expect(await test(env, { recoverMs: 5_000, shrink: false })).toMatch(/keeps repeating/);
});

it("names a lease beyond the longest stall, and does not blame the service", async () =>
  expect(await test({ LEASE_MS: "400000" }, { seeds: 1 })).toMatch(
    /^\?.*\n.*recovers later: its code has 400 s/,
  ));

it.each(["sold out", "declined", "already done", "rate limit"])(
  "accepts the refusal “%s”, which hides no claimed key",
  async (VARIANT) => {
    expect(await test({ VARIANT, LEASE_MS: "3000" })).toMatch(passed);
    expect(await test({ VARIANT }, { shrink: false })).toMatch(/still gets 409 \S+ is in progress/);
  },
);

it("repeats an interrupted operation that meets a rate limit, so that its key is released", async () =>
  expect(await test({ VARIANT: "rate limit", LEASE_MS: "3000" }, { withinMs: 10_000 })).toMatch(passed));

it("repeats nothing that may be refused, and nothing for clients without retries", async () => {
  expect(await test({}, { mayRefuse: ["POST /pay"] })).toMatch(passed);
  const workload = closedLoop({ clients: 2, operations: 1_000, mix, think: { afterMs: 200 } });
  expect(await test({}, { workload })).toMatch(passed);
  expect(await test({}, { workload: { ...workload, retries: 1 }, shrink: false })).toMatch(/keeps repeating/);
});
