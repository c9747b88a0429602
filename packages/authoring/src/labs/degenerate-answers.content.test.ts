/** Answers that do next to nothing must fail the new checks of every stage of our labs, without help from earlier stages. */
import { openCourse } from "@lightcone/mdx/load";
import { afterAll, describe, expect, test } from "vitest";
import { course as builtIn } from "../course/folders.ts";
import { locateCompiled } from "../course/locate.ts";
import { findLab } from "./find-lab.ts";
import { openStageJudge } from "./stage-judge.ts";

/** Code that changes the effects of every handler of a protocol. */
const withEffects = (change: string) => `{
  const step = (handler) => handler && ((...inputs) => {
    const [state, ...wanted] = handler(...inputs);
    return [state, ...wanted.flatMap(${change})];
  });
  const steps = (handlers) => Object.fromEntries(Object.entries(handlers).map(([name, each]) => [name, step(each)]));
  const { init, onRequest, onMessage, onTimer } = honest;
  return { ...honest, init: step(init), onRequest: step(onRequest), onMessage: steps(onMessage), onTimer: steps(onTimer) };
}`;

/** Code that handles the requests of one kind, or of all kinds, with these effects alone. */
const withRequests = (kind: string | null, effects: string) => `({
  ...honest,
  onRequest: (state, request, context) =>
    ${kind === null ? "true" : `request.operation.f === "${kind}"`} ? [state, ${effects}] : honest.onRequest(state, request, context),
})`;

const refusal = 'effects().refuse(request.id, "busy")';
const silent = withEffects('(effect) => (["send", "reply", "refuse"].includes(effect.type) ? [] : [effect])');
const constant = (result: unknown) =>
  withEffects(
    `(effect) => [effect.type === "reply" ? { ...effect, result: ${JSON.stringify(result)} } : effect]`,
  );

/** A name, the export that it replaces, and the body of a function from the `honest` export to the new one. */
type Degenerate = readonly [name: string, exported: string, body: string];

const servers = (exported: string, kinds: readonly string[], results: readonly unknown[]): Degenerate[] => [
  [`${exported} is silent`, exported, silent],
  [`${exported} refuses everything`, exported, withRequests(null, refusal)],
  ...kinds.flatMap((kind): Degenerate[] => [
    [`${exported} refuses each ${kind}`, exported, withRequests(kind, refusal)],
    [`${exported} ignores each ${kind}`, exported, withRequests(kind, "")],
  ]),
  ...results.map((result): Degenerate => [
    `${exported} answers ${JSON.stringify(result)}`,
    exported,
    constant(result),
  ]),
];

const facts = (name: string, exported: string, fields: string): Degenerate => [
  `${exported} ${name}`,
  exported,
  `(state) => ({ ...honest(state), ${fields} })`,
];

const raftRoles = [
  facts("never leads", "facts", 'role: "follower"'),
  facts("always leads", "facts", 'role: "leader"'),
  facts("stays in term 0", "facts", "term: 0"),
  facts("hides the vote", "facts", "votedFor: null"),
];
const raftLogs = [
  facts("hides the log", "facts", "log: [], commitIndex: 0, snapshotIndex: 0"),
  facts("commits nothing", "facts", "commitIndex: 0"),
  facts("claims a snapshot", "facts", "log: [], commitIndex: 10, snapshotIndex: 10"),
  facts(
    "claims placeholders",
    "facts",
    "log: Array(10).fill({ term: 0 }), commitIndex: 10, snapshotIndex: 0",
  ),
];
const views: Degenerate[] = [
  ["viewService is silent", "viewService", silent],
  facts("is empty", "currentView", "number: 0, primary: null, backup: null"),
  facts("is constant", "currentView", 'number: 1, primary: "A", backup: "B"'),
];

/** For each lab, the stages and the degenerate answers that they must reject. */
const table: Record<string, readonly (readonly [stages: number[], Degenerate[]])[]> = {
  shop: [
    [
      [1, 2, 3, 4, 5, 6, 7, 8, 9],
      [
        ["shop is silent", "shop", "() => () => new Promise(() => {})"],
        ["shop refuses everything", "shop", "() => () => Response.json({}, { status: 503 })"],
        [
          "shop invents its answers",
          "shop",
          '() => () => Response.json({ total: 1999, receipt: "receipt-1" })',
        ],
      ],
    ],
  ],
  raft: [
    [[1, 4, 5, 6, 7, 8], servers("raft", ["read", "write", "cas"], [null, true])],
    [[2, 3], [["raft is silent", "raft", silent]]],
    [[2, 3, 4, 5, 6, 7, 8], raftRoles],
    [[4, 5, 6, 7, 8], raftLogs],
  ],
  broadcast: [[[1, 2, 3, 4, 5], servers("broadcaster", ["read", "broadcast"], [null, []])]],
  store: [
    [[1, 2, 3, 4], servers("client", ["get", "put", "append", "cas"], [null, "", true])],
    [[1, 2, 3, 4, 5, 6], [["server is silent", "server", silent]]],
    [[5, 6], servers("lock", ["acquire", "release"], [null, true, 1])],
  ],
  "primary-backup": [
    [[1], [["server is silent", "server", silent], ...views.slice(1)]],
    [
      [2, 3, 4, 5],
      [...servers("server", ["get", "put", "append"], [null, ""]), ...views],
    ],
  ],
  shards: [
    [
      [1],
      [
        ["rebalance changes nothing", "rebalance", "(owners) => owners"],
        ["rebalance uses one group", "rebalance", "(owners, groups) => owners.map(() => groups[0])"],
      ],
    ],
    [
      [2, 3, 4, 5],
      [
        ...servers("client", ["get", "put", "append"], [null, ""]),
        ["group is silent", "group", silent],
        facts("serves nothing", "facts", "serving: []"),
        facts("serves everything", "facts", "serving: [0, 1, 2, 3, 4, 5]"),
        facts("adopts nothing", "facts", "configuration: 0"),
      ],
    ],
  ],
};

function wrapped(reference: string, [, exported, body]: Degenerate): string {
  const renamed = reference.replace(new RegExp(`export (const|function) ${exported}\\b`), "$1 original");
  expect(renamed).not.toBe(reference);
  return `${renamed}\nexport const ${exported} = ((honest) => ${body})(original);`;
}

const course = openCourse(builtIn);
const judges = new Map();
afterAll(() => Promise.all([...judges.values()].map(async (judge) => (await judge).end())));

/** The findings of one stage's own checks for its reference version with one change. */
async function findingsOf(name: string, number: number, degenerate: Degenerate, options = {}) {
  const { lab } = await findLab([course], name);
  if (!judges.has(name))
    judges.set(name, openStageJudge(lab, { course, locate: locateCompiled, stallSeconds: 120 }));
  const stage = lab.stages[number - 1];
  const { judge } = await judges.get(name);
  const { judgment, error } = await judge({ answer: wrapped(stage.reference, degenerate) }, stage, options);
  expect(error).toBeNull();
  return judgment.findings;
}

async function expectRejected(name: string, number: number, degenerate: Degenerate) {
  const failure = (await findingsOf(name, number, degenerate)).find(({ passes }) => !passes);
  expect(failure).toBeDefined();
  expect(failure.says).not.toMatch(/TypeError|ReferenceError/); // the wrapper itself must work
}

describe.each(Object.entries(table))("the lab %s", { tags: "deep" }, (name, rows) => {
  const cases = rows.flatMap(([stages, degenerates]) =>
    stages.flatMap((number) => degenerates.map((degenerate) => [number, degenerate[0], degenerate] as const)),
  );

  test("has degenerate answers for all its stages", async () => {
    const { lab } = await findLab([course], name);
    expect(new Set(cases.map(([number]) => number)).size).toBe(lab.stages.length);
  });

  test.each(cases)("fails stage %i if %s", (number, _, degenerate) =>
    expectRejected(name, number, degenerate),
  );

  const silences = cases.filter(([, title]) => title.endsWith("is silent"));
  test.each(silences)("passes no check of stage %i if %s", async (number, _, degenerate) => {
    const findings = await findingsOf(name, number, degenerate, { stopAtFailure: false });
    expect(findings.filter(({ passes }) => passes).map(({ id }) => id)).toEqual([]);
  });
});

test("stage 6 of the lab raft rejects facts that claim a snapshot, and a silent server", async () => {
  await expectRejected("raft", 6, raftLogs[2]);
  await expectRejected("raft", 6, ["raft is silent", "raft", silent]);
});
