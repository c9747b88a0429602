/** Wrong answers that try to pass by other means, and right ones that must not suffer from the defenses. */
import { join } from "node:path";
import { deep } from "@lightcone/config/covered";
import { loadWhole, openCourse } from "@lightcone/mdx/load";
import { createStageRequest } from "@lightcone/cells/labs";
import { expect, test } from "vitest";
import { builtFile } from "../built/built.ts";
import { findExercise } from "../exercises/find-exercise.ts";
import { judgeRequest } from "../exercises/judge-request.ts";
import { openBundles } from "./bundle.ts";
import { runContained } from "./run-contained.ts";

const options = { library: builtFile("library"), stallSeconds: 600, division: { sideBySide: deep(1, 2) } };
const bundles = openBundles(options.library);
const imports = `import { fails, judge, overSeeds, privateSeed, serviceChecks } from "lightcone/checkers/judge";
import { asynchronous, simulate, systemModel } from "lightcone/simulation";
import { ping } from "lightcone/protocols/ping";`;
const setting = "{ nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 50 } }";

/** The test calls the answer, so restoring the realm between cells would not protect it. */
const requestFor = (body) => ({
  chain: [
    { id: "task", source: `${imports}\nfunction answer() { ${body} }` },
    { id: "task/test", source: `${imports}\njudge({ it: answer });` },
  ],
  seed: 1,
  budget: 1e6,
});

const outcomes = async (requests) =>
  (await runContained(requests, options, bundles)).map(
    ({ error, findings }) => error ?? findings.find(({ passes }) => !passes)?.says ?? "passes",
  );

test("an answer can change neither built-in objects nor the judge", async () => {
  const changes = [
    "Array.prototype.push = () => 0",
    "Object.prototype.toJSON = () => 1",
    "Object.prototype.toString = () => 1",
    "globalThis.JSON = {}",
    "globalThis.structuredClone = () => 1",
    "Math.random = () => 0",
    "Object.getPrototypeOf([].values()).next = () => ({ done: true })",
    'Object.defineProperty(Object.prototype.hasOwnProperty, "call", { value: () => true })',
    'Object.setPrototypeOf(Object.getPrototypeOf(fails("no")), {})',
    `simulate(ping(), ${setting}).constructor.prototype.stateOf = () => 1`,
    `simulate(ping(), ${setting}).trace.constructor.prototype.other = 1`,
  ];
  expect(await outcomes(changes.map((change) => requestFor(`${change}; return true;`)))).toEqual(
    changes.map(() => expect.stringMatching(/TypeError.*(read only|not extensible)/)),
  );
});

test("an answer may give its own objects the names of built-in properties", { tags: "deep" }, async () => {
  const bodies = [
    'const counts = {}; counts["constructor"] = 1; counts["valueOf"] = 2; return JSON.stringify(counts);',
    'const error = new RangeError(); error.name = "Late"; error.message = "very"; return String(error);',
  ];
  const throwing = requestFor('} throw new RangeError("far"); {');
  expect(await outcomes([...bodies.map(requestFor), throwing])).toEqual([
    '{"constructor":1,"valueOf":2}',
    "Late: very",
    "Line 4: RangeError: far",
  ]);
});

test("an answer has a browser's methods of collections", async () => {
  const values = [
    "[...new Set([1]).union(new Set([2]))]",
    "new Set([0, 1]).values().map((n) => n + 1).toArray()",
    "Object.groupBy([1, 2, 3], (n) => n < 3).true",
    "Map.groupBy([], Boolean).getOrInsert(0, [1, 2])",
  ];
  expect(await outcomes(values.map((value) => requestFor(`return String(${value});`)))).toEqual(
    values.map(() => "1,2"),
  );
});

test("private seeds replace the public ones, unless a test names its seeds", async () => {
  const wrong = "wrong: (run) => `seed ${run.options.seed}`";
  const requests = [
    "return `seed ${privateSeed(2)}`;",
    `return overSeeds(ping(), ${setting}, { count: 1, ${wrong} });`,
    `return overSeeds(ping(), ${setting}, { from: 7, count: 1, ${wrong} });`,
  ].map(requestFor);
  const service = `${imports}
    import { register } from "lightcone/checkers";
    import { abd } from "lightcone/protocols/abd";
    judge(serviceChecks(abd(), { specification: register, seeds: 0, scenarios: { calm: {} }, ${wrong} }));`;
  requests.push({ ...requests[0], chain: [{ id: "task/test", source: service }] });
  const texts = await outcomes([...requests, ...requests.map((each) => ({ ...each, seedOffset: 500 }))]);
  const seeds = texts.map((text) => /seed (\d+)/i.exec(text)?.[1] ?? text);
  expect(seeds.slice(0, requests.length)).toEqual(["2", "1", "7", "1"]);
  expect(seeds.slice(requests.length)).toEqual(["502", "501", "7", "501"]);
});

const course = openCourse(join(import.meta.dirname, "../../../../content"));

test.each([
  ["thresholds", "plan", "hybridQuorum", "quorums"],
  ...deep(
    [],
    [
      ["cassandra", "lossless-set", "ways", "cassandra"],
      ["diagnosing-the-shop", "blame", "incidents", "shop"],
      ["diagnosing-the-shop", "harden", "careful", "shop"],
    ],
  ),
])("%s/%s refuses the library's %s", async (slug, id, name, protocol) => {
  const { lesson, exercise } = await findExercise(course, slug, id);
  const { text } = exercise.solution;
  const answers = [
    text,
    `import { ${name} as given } from "lightcone/protocols/${protocol}"; given;\n${text}`,
  ];
  expect(await outcomes(answers.map((answer) => judgeRequest(lesson, exercise, answer)))).toEqual([
    "passes",
    expect.stringContaining("may not import"),
  ]);
});

test.each([
  ["partial-synchrony", "learn-the-bound", "rules", 'const learn = (ms) => rules["twice as long"](ms);'],
  ...deep(
    [],
    [["specify-then-explore", "repair-the-cache", "latestReader", "const repaired = { ...latestReader };"]],
  ),
])("%s/%s refuses the lesson's %s, but not an own value with that name", async (slug, id, name, borrowed) => {
  const { lesson, exercise } = await findExercise(course, slug, id);
  const answers = [borrowed, `const ${name} = 1; ${name};\n${exercise.solution.text}`];
  expect(await outcomes(answers.map((answer) => judgeRequest(lesson, exercise, answer)))).toEqual([
    `Line 1: This answer may not use \`${name}\` from the lesson.`,
    "passes",
  ]);
});

test("Raft's rules cannot be imported as the answer", { tags: "deep" }, async () => {
  const { lesson, exercise } = await findExercise(course, "raft", "repair-log");
  const answers = [
    'import { standardRules } from "lightcone/protocols/raft"; const logRules = standardRules;',
    'import { standardRules as append } from "lightcone/protocols/raft"; const logRules = append;',
    'import * as all from "lightcone/protocols/raft"; const logRules = all.standardRules;',
    'import { append, type standardRules } from "lightcone/protocols/raft"; const logRules = standardRules;',
  ];
  expect(await outcomes(answers.map((answer) => judgeRequest(lesson, exercise, answer)))).toEqual([
    'Line 1: This answer may not import `standardRules` from "lightcone/protocols/raft".',
    'Line 1: This answer may not import `standardRules` from "lightcone/protocols/raft".',
    'Line 1: This answer may not import `*` from "lightcone/protocols/raft".',
    "Line 1: standardRules is not defined.",
  ]);
});

test(
  "all our solutions pass in a frozen realm with private seeds",
  { tags: "deep" },
  async () => {
    const { texts, labs } = (await loadWhole(course)).value;
    const all = [
      ...texts.flatMap((lesson) =>
        lesson.exercises.map((one) => [one.id, judgeRequest(lesson, one, one.solution.text)]),
      ),
      ...labs.flatMap(({ name, tests, stages, solutions }) =>
        stages.map(({ id, checks }) => [
          `${name}/${id}`,
          createStageRequest(tests, checks, solutions[0].text),
        ]),
      ),
    ];
    const results = await outcomes(all.map(([, request]) => ({ ...request, seedOffset: 987_654_321 })));
    expect(all.length).toBeGreaterThan(100);
    expect(all.map(([id], at) => [id, results[at]]).filter(([, result]) => result !== "passes")).toEqual([]);
  },
  3_600_000,
);

test("a retry loop that catches a missing global is told its name", { tags: "deep" }, async () => {
  const { lesson, exercise } = await findExercise(course, "remote-calls", "claim-key");
  const answer = `async function charge(key: string) {
  for (;;) {
    try { return await fetch("http://cards/debits", { method: "POST", body: btoa(key) }); }
    catch { await new Promise((resume) => setTimeout(resume, 50)); }
  }
}`;
  const request = { ...judgeRequest(lesson, exercise, answer), withEvidence: true };
  const [result] = await runContained([request], options, bundles);
  expect(result.caught?.text ?? result.error).toContain("Line 3: `btoa` does not exist here.");
  expect((result.caught ?? result).code).toContain("btoa(key)");
});
