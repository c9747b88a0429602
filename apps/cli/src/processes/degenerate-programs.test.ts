import { entryOf, reportText, workloadNames } from "@lightcone/histories/examine";
import { deep } from "@lightcone/config/covered";
import { describe, expect, test } from "vitest";
import { degenerate } from "../../test/processes/fixtures/degenerate.mjs";
import { judgedInProcess } from "../../test/processes/in-process.ts";
import { tested } from "../../test/processes/programs.ts";
import { resultText } from "./index.ts";

const seeds = Array.from({ length: deep(1, 10) }, (_, i) => i + 1);

/** Without isolation and with any share of failed requests, a program has the best chance to slip through. */
const lenient = { consistencyModels: ["read-uncommitted"], availability: 0 } as const;

describe.each(workloadNames)("%s", (workload) => {
  const programs = Object.entries(degenerate(workload, deep([11], [11, 13, 20, 22])));

  async function outcomesOf(answer, operationLimit: number) {
    const reports = [];
    for (const seed of seeds)
      reports.push(await judgedInProcess(answer, { workload, operationLimit, seed }, lenient));
    return {
      outcomes: new Set(reports.map((report) => entryOf(report).outcome)),
      text: reports.map(reportText).join("\n"),
    };
  }

  test("a correct program passes, and a short test never fails it", async () => {
    const correct = (_, serve) => serve();
    const { outcomes, text } = await outcomesOf(correct, 80);
    expect([...outcomes], text).toEqual(["valid"]);
    for (const length of [1, 2, 5])
      expect((await outcomesOf(correct, length)).outcomes).not.toContain("invalid");
  });

  test.each(programs)("the program %s never passes", async (name, answer) => {
    const dropsCommits = /^(drops-commit|invents-list)/.test(name); // proving that takes 20 listings
    const { outcomes, text } = await outcomesOf(answer, dropsCommits ? 500 : 80);
    // With some seeds, it is only untested: a constant 0 is right if the additions cancel out.
    expect(outcomes, text).toContain("invalid");
    expect(outcomes, text).not.toContain("valid");
  });
});

test.each([
  ["unique-ids", "invents-generate-1", /✗ uniqueness/],
  ["g-set", "refuses-add-11", /✗ progress: No add request succeeded/],
  ["pn-counter", "invents-read-2", /✗ integrity/],
  ["lin-kv", "refuses-cas-20", /✗ linearizable/],
  ["txn-rw-register", "refuses-writes-11", /No transaction with a write succeeded/],
  ["kafka", "refuses-list_committed_offsets-11", /3 "list_committed_offsets" requests in a row failed/],
] as const)(
  "real processes of %s fail as the program %s",
  { tags: "deep" },
  async (workload, name, reason) => {
    const text = resultText(await tested(["workloads.mjs", workload, name], { workload }));
    expect(text).toMatch(reason);
    expect(text).toMatch(/the program fails/);
  },
);
