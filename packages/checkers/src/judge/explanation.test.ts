import {
  crash,
  crashStop,
  defineProtocol,
  effects,
  scripted,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { explore } from "@lightcone/explorer";
import { fails, judge, overFaults, overSeeds, testService } from "./index.ts";

const { reply, setTimer } = effects();
const quiet = "A stays quiet";
const alarm = defineProtocol({
  name: "alarm",
  init: ({ self }) => (self === "A" ? [0, setTimer("ring", { afterMs: 50 })] : [0]),
  onTimer: { ring: (rings) => [rings + 1] },
  onRequest: (rings, { id }) => [rings, reply(id, null)],
  always: { [quiet]: ([a]) => a.state === 0 },
});
const explain = { [quiet]: ([a], { node, before }) => `${node} goes from ${before} to ${a.state}` };
const model = systemModel({ timing: synchronous({ deltaMs: 5 }), failures: crashStop({ f: 1 }) });
const options = { nodes: 2, model, until: { timeMs: 200 } };
const workload = scripted([{ client: "Ann", atMs: 0, at: "A", operation: { f: "read" } }]);
const asService = (protocol, scenario = {}) =>
  testService(protocol, {
    specification: null,
    nodes: 2,
    seeds: 0,
    scenarios: { calm: { workload, ...scenario } },
  });
const judged = (check) => judge({ "it works": check });
const accountOf = (check) => judged(check).findings[0].account;

describe.each(
  Object.entries({
    "a run": (protocol) => simulate(protocol, options),
    overSeeds: (protocol) => overSeeds(protocol, options, { count: 2 }),
    overFaults: (protocol) =>
      overFaults({
        kinds: { crash: ({ atMs }) => crash("B", { atMs }) },
        withinMs: 100,
        longestMs: 100,
        run: ({ faults, seed }) => simulate(protocol, { ...options, faults, seed }),
      }),
    "a scenario": asService,
    explore: (protocol) => explore(protocol, { nodes: 2, model }),
    "a sentence that only names the property": (protocol) =>
      fails(`“${quiet}” is violated.`, { shows: simulate(protocol, options) }),
  }),
)("a violation in %s", (_, check) => {
  it("gets the protocol's sentence, and nothing else changes", () => {
    const plain = judged(() => check(alarm));
    const [finding] = plain.findings;
    const account = { ...finding.account, explanation: "A goes from 0 to 1." };
    expect(finding.account.violation).toEqual({ property: quiet });
    expect(judged(() => check({ ...alarm, explain }))).toEqual({
      ...plain,
      findings: [{ ...finding, account }],
    });
  });

  it("can name the node that did wrong", () => {
    const blaming = { ...alarm, explain: { [quiet]: () => ({ says: "It rings.", node: "A" }) } };
    expect(accountOf(() => check(blaming))).toMatchObject({ explanation: "It rings.", node: "A" });
  });

  it("keeps the default if the function throws", () => {
    const broken = { ...alarm, explain: { [quiet]: (nodes) => nodes[7].id } };
    expect(judged(() => check(broken))).toEqual(judged(() => check(alarm)));
  });
});

it.each([(protocol) => simulate(protocol, options), asService])(
  "a missed deadline is explained with the states at the deadline (%#)",
  (check) => {
    const late = {
      ...alarm,
      always: {},
      eventually: { "A rings": { withinMs: 20, holds: ([a]) => a.state > 0 } },
      explain: { "A rings": ([a]) => `A has rung ${a.state} times.` },
    };
    expect(accountOf(() => check(late))).toMatchObject({
      explanation: "A has rung 0 times.",
      violation: { property: "A rings", deadlineMs: 20 },
    });
  },
);

it("a test's own sentence is not replaced", () => {
  const shows = simulate({ ...alarm, explain }, options);
  expect(accountOf(() => fails("Too loud.", { shows }))).toEqual({ headline: "Too loud.", event: 2 });
});

it.each([
  (failure) => failure({ shows: simulate(alarm, options) }),
  (failure) => overSeeds(alarm, options, { count: 1, wrong: () => failure() }),
  (failure) => asService({ ...alarm, always: {} }, { wrong: () => failure() }),
])("a test's advice is apart from its headline, and the text has both (%#)", (check) => {
  const failure = (details) => fails("Too loud.", { advice: "Which timer rings?", ...details });
  expect(judged(() => check(failure)).findings[0]).toMatchObject({
    says: expect.stringMatching(/Too loud\. Which timer rings\?$/),
    account: { headline: "Too loud.", advice: "Which timer rings?" },
  });
});
