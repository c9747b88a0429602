import { workloadNames } from "@lightcone/histories/examine";
import { deep } from "@lightcone/config/covered";
import { describe, expect, test } from "vitest";
import { neverMs, tested } from "../../test/processes/programs.ts";
import { resultEntry, resultPage, resultText } from "./index.ts";

// The checkers test how each workload is judged. Here every case starts processes.
describe.each(deep(["broadcast"], workloadNames))("%s", (workload) => {
  test("a correct program passes", async () => {
    const result = await tested(["workloads.mjs", workload], { workload });
    expect(resultEntry(result).outcome, resultText(result)).toBe("valid");
    expect(result.statistics.operations.ok).toBe(resultEntry(result).workload!.succeeded);
    expect(result.statistics.messagesPerOperation!.servers).toBeGreaterThan(4); // a read and a cas, with their replies
  });

  test("a broken program fails, and its diagram ends at the violation", async () => {
    const result = await tested(["workloads.mjs", workload, "broken"], { workload });
    expect(resultEntry(result), resultText(result)).toMatchObject({
      outcome: "invalid",
      test: { problem: null },
    });
    expect(/The diagram [^,.]*/.exec(resultPage(result))?.[0]).toBe("The diagram ends at the violation");
  });
});

describe.each(["pn-counter", ...deep([], ["broadcast", "txn-list-append", "kafka"])])(
  "the writes of %s",
  (workload) => {
    test("must not stall for good, even if reads go on", async () => {
      const result = await tested(["workloads.mjs", workload, "stalls"], { workload });
      expect(resultText(result)).toMatch(/n0 makes no progress.*error 13.*the program fails/s);
    });

    test("may fail for a while, and no read needs to show the final ones", { tags: "deep" }, async () => {
      const result = await tested(["workloads.mjs", workload, "recovers"], { workload });
      expect(result.statistics.operations.info).toBe(2); // n1 gets only final requests
      expect(resultEntry(result).outcome, resultText(result)).toBe("valid");
    });
  },
);

test("a log that drops committed offsets fails", { tags: "deep" }, async () => {
  const result = await tested(["workloads.mjs", "kafka", "forgets"], {
    workload: "kafka",
    operationLimit: 400,
  });
  expect(resultText(result)).toMatch(/✗ commits: No listing showed.*the program fails/s);
});

test.each([
  ["stray", "stray-output", /not JSON: got a request\n.*standard error/, {}],
  ["indented", "stray-output", /single line/, {}],
  ["bodyOnly", "stray-output", /"src" is missing/, {}],
  ["unflushed", "no-init", /a flush is probably missing/, { initTimeoutMs: 1 }],
  ["noNewline", "no-init", /End each message with a newline/, { initTimeoutMs: 1 }],
  ["wrongType", "malformed-reply", /must be "echo_ok"/, {}],
  ["missingField", "malformed-reply", /"echo" is missing/, {}],
  ["throws", "crash", /exited with status 1.*out of cheese/s, {}],
  ...deep(
    [],
    [
      ["longLine", "flood", /more than 16 MB on one line/, {}],
      ["storm", "flood", /in transit.*gossip/, { latencyMs: neverMs }],
    ],
  ),
  ["refuses", "no-progress", /n1 makes no progress.*error 11/s, {}],
  ["silent", "no-progress", /no reply/, { timeoutMs: 1, operationLimit: 3 }],
])("the node %s fails with the cause %s", async (name, cause, message, settings) => {
  const result = await tested(["behaviors.mjs", name], settings);
  expect(resultEntry(result)).toMatchObject({
    outcome: "invalid",
    message: expect.stringMatching(message),
    test: { problem: { cause } },
  });
  expect(resultPage(result)).not.toMatch(/<b>out of cheese|NaN/);
});

test.each([
  ["another node may reply", "forwards", "echo"],
  ["lines may have a byte order mark and a carriage return", "windows", "echo"],
  ["ids beyond 2^53 stay distinct", "longIds", "unique-ids"],
  ["offsets may be beyond 2^53", "longOffsets", "kafka"],
  ["a follower may refuse requests", "follower", "lin-kv"],
] as const)("%s", { tags: "deep" }, async (_, name, workload) => {
  const result = await tested(["behaviors.mjs", name], { workload });
  expect(resultEntry(result).outcome, resultText(result)).toBe("valid");
});

test("a program that reads a missing key as 0, as a map of Go does, is told to return null", async () => {
  const result = await tested(["behaviors.mjs", "zeros"], { workload: "txn-rw-register", nodes: ["n0"] });
  expect(resultText(result)).toMatch(/must read as null, not as 0.*the program fails/s);
});

test("the page also draws the broadcast that a final read lacks", { tags: "deep" }, async () => {
  const result = await tested(["workloads.mjs", "broadcast", "broken"], { workload: "broadcast" });
  expect(/This diagram begins[^<]*/.exec(resultPage(result))?.[0]).toMatch(/sent broadcast \S+:0\} to n0/);
});

test("nodes may wait for each other before they confirm the topology", { tags: "deep" }, async () => {
  const result = await tested(["behaviors.mjs", "ring"], {
    workload: "broadcast",
    nodes: ["n0", "n1", "n2"],
    operationLimit: 0,
  });
  expect([result.problem, result.statistics.messages.servers]).toEqual([null, 6]);
});

test("every fault has healed before the final requests", { tags: "deep" }, async () => {
  const faults = ["partition", "pause", "loss", "duplicate", "kill"] as const;
  const result = await tested(["behaviors.mjs", "windows"], {
    faults,
    faultIntervalMs: 1,
    operationLimit: 20,
    ratePerSecond: 100,
    timeoutMs: 500,
    recoveryMs: neverMs,
  });
  const before = result.history.slice(
    0,
    result.history.findIndex((line) => line.includes("final?")),
  );
  const count = (text: string) => before.filter((line) => line.includes(text)).length;
  expect(count("start-kill")).toBeGreaterThan(0);
  expect(count("stop-")).toBe(count("start-"));
  const { test: details, workload } = resultEntry(result);
  expect(details.problem).toBeNull();
  expect(workload!.checks.slice(0, 2)).toMatchObject([{ outcome: "valid" }, { outcome: "valid" }]);
  expect(details.undecided).toEqual(expect.arrayContaining(["loss", "duplicate"])); // an echo needs no other node
});

test.each([
  ["late", /✓ the program passes/],
  ["split", /✗ convergence: The final reads differ.*the same before a pause/],
])(
  "if final reads differ, the nodes of the counter %s are read again",
  { tags: "deep" },
  async (name, verdict) => {
    const result = await tested(["behaviors.mjs", name], { workload: "g-counter", operationLimit: 20 });
    expect(resultText(result)).toMatch(verdict);
  },
);
