import { checkLinearizability, historyOf, register } from "@lightcone/histories";
import { asynchronous, crashRecovery, simulate, systemModel } from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { explore } from "@lightcone/explorer";
import { mutants, oneVote } from "../mutants/fixtures/one-vote.ts";
import { type Checks, fails, judge, type Judgment, overSeeds } from "./index.ts";

const model = systemModel({ timing: asynchronous({ medianMs: 20 }), failures: crashRecovery({ f: 1 }) });
const options = { nodes: 3, model };

/**
 * An election is correct if two nodes never lead at the same time, checked in some executions and in every order of
 * events.
 */
const election = (protocol: typeof oneVote): Checks => ({
  "one leads, with 40 seeds": () => overSeeds(protocol, options, { count: 40 }),
  "one leads, in any order": () => explore(protocol, { ...options, bounds: { timeouts: 3, crashes: 0 } }),
});

/** The findings as a reader sees them, one check per line. */
const told = ({ findings }: Judgment) =>
  findings.map(({ check, passes, says }) => `${passes ? "✓" : "✗"} ${check}: ${says}`);

describe("an answer", () => {
  test("passes if all checks do, and says what was tried", () => {
    const judgment = judge(election(oneVote));
    expect(judgment).toMatchObject({ format: "lightcone-judgment", passes: true, signature: "" });
    expect(told(judgment)[0]).toBe("✓ one leads, with 40 seeds: In all 40 executions.");
    expect(told(judgment)[1]).toMatch(/^✓ one leads, in any order: exhaustive within bounds/);
  });

  test("fails with the name of the check, a sentence and the smallest execution", () => {
    const { passes, findings } = judge(election(mutants["votes twice"]!));
    expect(passes).toBe(false);
    const [bySeeds, byExploration] = findings;
    expect(bySeeds!.says).toMatch(/^In \d+ of 40 executions: “at most one node leads” is violated\.$/);
    expect(bySeeds!.shows?.type).toBe("execution");
    expect(bySeeds!.shows?.story).toContain('This violates "at most one node leads".');
    expect(byExploration!.reason).toBe("at most one node leads");
    expect(byExploration!.shows?.story).toContain("VIOLATES at most one node leads");
  });

  test("fails if nothing bad happens only because nothing happens", () => {
    expect(told(judge(election(mutants["keeps its vote to itself"]!)))).toEqual([
      "✗ one leads, with 40 seeds: In none of 40 executions: “a node leads”.",
      "✗ one leads, in any order: Nothing bad can happen, but “a node leads” never happens either.",
    ]);
  });

  test("fails with the error that it throws, and the other checks still run", () => {
    const judgment = judge({
      "it runs": () => {
        throw new TypeError("x is not a function");
      },
      "it is right": () => true,
    });
    expect(told(judgment)).toEqual([
      "✗ it runs: It throws TypeError: x is not a function.",
      "✓ it is right: null",
    ]);
    expect(judgment.signature).toBe('[["check 1","throws"]]');
  });
});

describe("a check", () => {
  const single = (check: Checks[string]) => judge({ c: check }).findings[0]!;

  test("names the seed of a run that throws only if the check has chosen one", () => {
    const init = () => {
      throw new Error("No start.");
    };
    const broken = { ...oneVote, init };
    expect(single(() => simulate(broken, options))).not.toHaveProperty("seed");
    expect(single(() => simulate(broken, { ...options, seed: 7 })).seed).toBe(7);
    expect(single(() => overSeeds(broken, options, { count: 2 })).seed).toBe(1);
  });

  test("can return a boolean, a sentence or a failure", () => {
    expect(single(() => false)).toMatchObject({ passes: false, says: "This does not hold.", reason: null });
    expect(single(() => "2 + 2 is not 5.")).toMatchObject({ passes: false, says: "2 + 2 is not 5." });
    expect(single(() => fails("Seven is odd.", { reason: "odd" }))).toMatchObject({ reason: "odd" });
  });

  test("can return a run, which is shrunk", () => {
    const runs = Array.from({ length: 40 }, (_, i) =>
      simulate(mutants["votes twice"]!, { nodes: 3, model, seed: i + 1 }),
    );
    const run = runs.find(({ violations }) => violations.length > 0)!;
    const { shows } = single(() => run);
    expect((shows!.data as { total: number }).total).toBeLessThan(run.metrics.events);
  });

  test("can return a history with its verdict", () => {
    const history = historyOf([
      { client: "a", operation: { f: "write", value: 1 }, from: 0, to: 1 },
      { client: "b", operation: { f: "read" }, result: 2, from: 2, to: 3 },
    ]);
    const verdict = checkLinearizability(register, history);
    const finding = single(() => ({ history, verdict }));
    expect(finding).toMatchObject({ passes: false, reason: "not linearizable" });
    expect(finding.shows).toMatchObject({ type: "history", data: { history } });
  });

  test("can judge each execution with its own function", () => {
    const wrong = ({ metrics }: { metrics: { sent: number } }) =>
      metrics.sent > 2 ? "more than two messages are sent" : null;
    const finding = single(() => overSeeds(oneVote, options, { from: 5, count: 10, wrong }));
    expect(finding.says).toMatch(/^In \d+ of 10 executions: more than two messages are sent\.$/);
    expect(finding.reason).toBe("more than two messages are sent");
    expect(single(() => overSeeds(oneVote, options, { count: 10, wrong: () => null })).passes).toBe(true);
  });

  test.each([5, 6, 7])("that stops at a failure tries every seed, also %i", (unlucky) => {
    const wrong = (run) => (run.options.seed === unlucky ? "it is unlucky" : null);
    const finding = single(() =>
      overSeeds(oneVote, options, { from: 5, count: 3, wrong, stopAtFailure: true }),
    );
    expect(finding.says).toBe(`With seed ${unlucky}: it is unlucky.`);
  });

  test("that returns nothing is a mistake in the test, and never passes", () => {
    const finding = single((() => undefined) as never);
    expect(finding.passes).toBe(false);
    expect(finding.says).toContain("A check returned nothing");
  });

  test("tells the steps of a transition system, and only the last ones of a long run", () => {
    const upTo = (most: number) =>
      single(() =>
        explore({
          initial: [0],
          next: (count: number) => [{ label: `to ${count + 1}`, state: count + 1 }],
          always: { small: (count: number) => count < most },
        }),
      );
    expect(upTo(2).says).toBe(
      "An order of events violates “small”: 2 steps lead there. They are: to 1; to 2.",
    );
    expect(upTo(2).shows).toMatchObject({ type: "exploration", data: { bytes: 0, effort: null } });
    expect(upTo(30).says).toMatch(/They are: …; to 11; .*; to 30\.$/);
  });

  test("fails if an exploration ends at its limit", () => {
    const finding = single(() => explore(oneVote, { ...options, limits: { states: 5 } }));
    expect(finding).toMatchObject({ passes: false, reason: "no end" });
  });
});

describe("a test whose sentences are reworded", () => {
  /** The same protocol and checks in other words. */
  const reworded = ({ always, sometimes, ...protocol }: typeof oneVote): typeof oneVote => ({
    ...protocol,
    always: { "there are never two leaders": always!["at most one node leads"]! },
    sometimes: { "there is a leader": sometimes!["a node leads"]! },
  });
  const inOtherWords = (protocol: typeof oneVote): Checks => ({
    "no two leaders, whatever the seed": () => overSeeds(reworded(protocol), options, { count: 40 }),
    "no two leaders, whatever comes first": () =>
      explore(reworded(protocol), { ...options, bounds: { timeouts: 3, crashes: 0 } }),
  });

  test.each(["votes twice", "keeps its vote to itself"])(
    "fails an answer that %s in the same way, with the same verdict",
    (name) => {
      const [before, after] = [election, inOtherWords].map((checks) => judge(checks(mutants[name]!)));
      expect(told(after!)).not.toEqual(told(before!));
      expect(after).toMatchObject({ signature: before!.signature, verdict: before!.verdict });
      expect(after!.fingerprint).not.toBe(before!.fingerprint);
    },
  );

  test("has the same verdict on a passing answer, unless a check is added", () => {
    const passes = { "two is even": () => true, "three is odd": () => true };
    const { verdict } = judge(passes);
    expect(judge({ "2 is even": () => true, "3 is odd": () => true }).verdict).toBe(verdict);
    expect(judge({ ...passes, "four is even": () => true }).verdict).not.toBe(verdict);
    expect(judge({ ...passes, "three is odd": () => false }).verdict).not.toBe(verdict);
  });

  test("can give its checks ids, which identify them at any position", () => {
    const odd = { sentence: "three is odd", check: () => "It is even." };
    const { findings, signature } = judge({ "two is even": () => true, odd });
    expect(findings[1]).toMatchObject({ id: "odd", check: "three is odd", says: "It is even." });
    const first = judge({ odd, "two is even": () => false });
    expect(first.findings.map(({ id }) => id)).toEqual(["odd", "check 1"]);
    expect(signature).toBe('[["odd"]]');
    expect(judge({ odd }).signature).toBe(signature);
  });

  test("can give a reason in addition to the sentence", () => {
    const wrong = (says: string) => () => fails(says, { reason: "always" });
    const [finding, other] = ["It is wrong", "It is not right"].map(
      (says) =>
        judge({ c: () => overSeeds(oneVote, options, { count: 3, wrong: wrong(says) }) }).findings[0]!,
    );
    expect(finding).toMatchObject({ says: "In 3 of 3 executions: It is wrong.", code: "always" });
    expect(other!.code).toBe(finding!.code);
  });
});

test("a test without checks is refused", () => {
  expect(() => judge({})).toThrow("no checks");
});

describe("wrong answers", () => {
  const names = Object.keys(mutants);
  const judgments = new Map(names.map((name) => [name, judge(election(mutants[name]!))]));

  test("all fail", () => {
    for (const name of ["votes twice", "leads by its own vote", "keeps its vote to itself"])
      expect(judgments.get(name)!.passes).toBe(false);
  });

  test("fail in the same way if the same checks fail for the same reasons, whatever the execution", () => {
    const [twice, alone, silent] = ["votes twice", "leads by its own vote", "keeps its vote to itself"].map(
      (name) => judgments.get(name)!,
    );
    expect(twice!.signature).toBe(alone!.signature);
    expect(twice!.signature).not.toBe(silent!.signature);
    expect(twice!.fingerprint).not.toBe(alone!.fingerprint);
  });

  test("have the same fingerprint each time", () => {
    expect(judge(election(mutants["votes twice"]!)).fingerprint).toBe(
      judgments.get("votes twice")!.fingerprint,
    );
  });
});
