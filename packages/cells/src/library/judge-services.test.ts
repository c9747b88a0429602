/** The opponent against ordinary code: long delays, loaded dice and endless timers. */
import { executeChain } from "../runtime/index.ts";
import { beforeAll, describe, expect, test } from "vitest";
import { library } from "./library.ts";

const opponent = "lightcone/diagrams/opponent";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services", opponent]));

function evaluate(answer, code) {
  const imports = `import { simulateServices } from "lightcone/services";
import { replay } from "lightcone/simulation";
import { judgeScene } from "${opponent}";
`;
  const chain = [
    {
      id: "answer",
      source: `const pause = (ms) => new Promise((wake) => setTimeout(wake, ms));\n${answer}`,
      isNodeMemory: true,
    },
    { id: "answer/test", source: `${imports}\n${code}` },
  ];
  const plays = [];
  const onProgress = (_events, _status, count) => count !== undefined && plays.push(count);
  const result = executeChain({ chain, seed: 1, budget: 60_000 }, { library, realm: globalThis, onProgress });
  return { ...result, plays };
}

function judged(answer, scene) {
  const { error, outputs, plays } = evaluate(answer, scene);
  expect(error).toBeNull();
  const { findings } = outputs.at(-1).shown.data;
  const passes = findings.map((finding) => finding.passes);
  const words = findings.map(({ says, account }) => [says, account?.advice, account?.clues].join(" "));
  return { passes, words, plays };
}

describe("long delays", () => {
  /** A ticket is valid for a second. The door needs its number to refuse an old one. */
  const door = (faults) => `const office = { "POST /tickets": () => Date.now() };
const door = {
  state: { entries: [] },
  "POST /entries"({ state, query }) {
    if (query.ticket && Date.now() - query.ticket > 1_000) return Response.json("expired", { status: 409 });
    state.entries.push(performance.now());
  },
};
const requests = [{ client: "Ann", operation: "POST /visit" }];
judgeScene(simulateServices({ app: { "POST /visit": () => visit() }, office, door }, { requests }).drawn({
  goal: { text: "", moves: 1, faults: ${faults} },
  checks: {
    "nobody enters late": ({ door }) => door.entries.every((ms) => ms < 1_500) || "Ann enters late.",
    "Ann enters": ({ door }) => door.entries.length > 0 || "Ann stays outside.",
  },
}));`;
  const visit = (query, then = "") => `async function visit() {
  const ticket = await (await fetch("http://office/tickets", { method: "POST" })).json();
  const response = await fetch(\`http://door/entries${query}\`, { method: "POST" });
  ${then}
}`;
  const link = 'delay: true, between: ["app", "door"]';
  const long = `{ ${link}, longestDelayMs: 10_000 }`;

  test("refute an answer that survives the delays of the menus, and the failure has the length", () => {
    expect(judged(visit(""), door(`{ ${link} }`)).passes).toEqual([true, true]);
    const { passes, words } = judged(visit(""), door(long));
    expect(passes).toEqual([false, true]);
    expect(words[0]).toMatch(/Ann enters late.*Delay .* from app to door.* 10 s/);
  });

  test("are in the sentence itself, because clues may be folded or left out", () => {
    const [{ says, account }] = evaluate(visit(""), door(long)).outputs.at(-1).shown.data.findings;
    expect(says).toMatch(/^Ann enters late.*Delay .* from app to door.* for 10 s/);
    expect(account.headline).toBe(says);
  });

  test("stay within the bound of the model", () => {
    const scene = door(`{ ${link}, longestDelayMs: 86_400_000 }`).replace("ms < 1_500", "ms < 60_000");
    const [words] = judged(visit(""), scene).words;
    expect(words).toMatch(/Ann enters late.*Delay .* for 3600 s/);
    expect(words).toContain("may delay a message for up to 3600 s");
  });

  test("let a right answer give up", () =>
    expect(judged(visit("?ticket=${ticket}"), door(long)).passes).toEqual([true, true]));

  test("count an exception against only the first check", () => {
    const answer = visit("?ticket=${ticket}", "if (!response.ok) response.missing.field;");
    expect(judged(answer, door(long)).passes).toEqual([false, true]);
  });

  test("name no limit that the delay of a menu exceeds", () => {
    const answer =
      'const visit = () => pause(1_400).then(() => fetch("http://door/entries", { method: "POST" }));';
    const [words] = judged(answer, door(`{ ${link}, longestDelayMs: 1_200 }`)).words;
    expect(words).toMatch(/Ann enters late.*Delay .* from app to door/);
    expect(words).not.toContain("up to");
  });

  test("stay within the limit", () =>
    expect(judged(visit(""), door(`{ ${link}, longestDelayMs: 1_200 }`)).passes).toEqual([true, true]));

  test.each([
    ["{ lose: true, longestDelayMs: 500 }", /allows no delays: add delay: true/],
    ["{ delay: true, longestDelayMs: Infinity }", /longestDelayMs.*up to a day/],
  ])("%s is refused", (faults, words) =>
    expect(evaluate(visit(""), door(faults)).error.message).toMatch(words),
  );
});

describe("a client's patience", () => {
  /** Ann waits for a second. */
  const shop = (
    rules,
  ) => `const bank = { state: { charges: 0 }, "POST /charges": ({ state }) => ++state.charges };
const requests = [{ client: "Ann", operation: "POST /pay" }];
judgeScene(simulateServices({ shop: { "POST /pay": () => pay() }, bank }, { requests, patienceMs: 1_000 }).drawn({
  ${rules},
  checks: {
    "Ann pays at most once": ({ bank }) => bank.charges <= 1 || "Ann pays twice.",
    "Ann is thanked": (_, [{ result }]) => result === "thanks" || "Ann waits in vain.",
  },
}));`;
  const charge = (options = "") => `fetch("http://bank/charges", { method: "POST", ${options} })`;
  const pay = (code) => `async function pay() { ${code}; return "thanks"; }`;
  const delays = 'goal: { text: "", moves: 1, faults: { delay: true } }';
  const button = (move, moves) => `moves: { Hold: ${move} }, goal: { text: "", moves: ${moves} }`;

  test.each([600, 650, 10_000])("an idle timer of %d ms does not make a right answer fail", (ms) =>
    expect(judged(pay(`setTimeout(() => {}, ${ms}); await ${charge()}`), shop(delays)).passes).toEqual([
      true,
      true,
    ]),
  );

  test.each([
    ["a pause", button('{ pause: "shop", forMs: 5_000 }', 1)],
    ["two pauses", button('{ pause: "bank", forMs: 600 }', 2)],
    ["two delays", button('{ delay: "*", between: ["shop", "bank"], forMs: 600 }', 2)],
  ])("no answer is blamed after %s", (_, rules) =>
    expect(judged(pay(`await ${charge()}`), shop(rules)).passes).toEqual([true, true]),
  );

  test("a delay that outlasts it still counts for harm", () => {
    const retries = pay(`await ${charge("signal: AbortSignal.timeout(2_000)")}.catch(() => ${charge()})`);
    expect(judged(retries, shop(delays)).passes).toEqual([false, true]);
  });

  test.each([
    ["never answers", "new Promise(() => {})"],
    ["waits far longer than the delay", "pause(2_000)"],
  ])("a short delay does not excuse code that %s", (_, wait) => {
    const answer = pay(`await ${charge("signal: AbortSignal.timeout(100)")}.catch(() => ${wait})`);
    expect(judged(answer, shop(delays)).passes).toEqual([true, false]);
  });
});

describe("loaded dice", () => {
  const bank = `const bank = {
  state: { keys: [] },
  "POST /charges"({ state, query }) {
    if (!state.keys.includes(query.key)) state.keys.push(query.key);
    return "paid";
  },
};
const requests = ["Ann", "Bob"].map((client) => ({ client, operation: "POST /pay" }));
judgeScene(simulateServices({ shop: { "POST /pay": () => pay() }, bank }, { requests }).drawn({
  goal: { text: "", moves: 1, faults: { lose: true } },
  checks: { "both pay once": ({ bank }) => bank.keys.length === 2 || "The bank has another number of charges." },
}));`;
  const pay = (key, timeoutMs = "500") => `async function pay() {
  const key = ${key};
  for (let attempt = 0; attempt < 2; attempt++)
    try {
      const signal = AbortSignal.timeout(${timeoutMs});
      return await (await fetch("http://bank/charges?key=" + key, { method: "POST", signal })).json();
    } catch {}
}`;

  test.each([
    "crypto.randomUUID()",
    "crypto.randomUUID().slice(0, 8)",
    "Math.random()",
    "Math.random().toString(36).slice(2)",
    "Array.from({ length: 8 }, () => Math.floor(Math.random() * 36).toString(36)).join('')",
    "crypto.getRandomValues(new Uint8Array(16)).join('')",
  ])("the key %s stays unique", (key) => {
    const { passes, words } = judged(pay(key), bank);
    expect(passes).toEqual([true]);
    expect(words[0]).toMatch(/^It holds in .* plays? of the opponent\.\s*$/);
  });

  test.each([
    "Math.floor(Math.random() * 100_000)",
    "crypto.randomUUID().slice(0, 4)",
    "crypto.randomUUID().slice(-4)",
  ])("the key %s collides", (key) =>
    expect(judged(pay(key), bank).words[0]).toMatch(/another number of charges.*chose extreme ones/),
  );

  test("a failure keeps its run, so that the reader can add faults to it", () => {
    const { findings } = evaluate(pay("Math.floor(Math.random() * 1_000)"), bank).outputs.at(-1).shown.data;
    expect(findings[0]).toMatchObject({ passes: false, reason: null, shows: { hasRun: true } });
  });

  test("a draw that cannot be loaded gets many seeds", () =>
    expect(judged(pay("crypto.getRandomValues(new Uint8Array(1))[0] % 16"), bank).words[0]).toMatch(
      /with unlucky ones/,
    ));

  test("the count of plays only rises, and ends with that of the verdict", () => {
    const { plays, words } = judged(pay("crypto.randomUUID()"), bank);
    const total = Number(/in (\d+) plays/.exec(words[0])[1]);
    expect(plays).toEqual(plays.toSorted((a, b) => a - b));
    expect([total - 1, total]).toContain(plays.at(-1));
  });

  const crowd = `const server = { state: { times: [] }, "POST /hello": ({ state }) => void state.times.push(performance.now()) };
const requests = [{ client: "Ann", operation: "POST /all" }];
const app = { "POST /all": () => Promise.all(Array.from({ length: 20 }, () => hello())) };
const run = simulateServices({ app, server }, { requests });`;
  const hello = (waitMs) => `async function hello() {
  await pause(${waitMs});
  await fetch("http://server/hello", { method: "POST" });
}`;
  const checked = (check) =>
    `${crowd}\njudgeScene(run.drawn({ checks: { fine: ({ server: { times } }) => ${check} } }));`;

  test("jitter still spreads a crowd", () => {
    const isSpread = "times.every((ms) => times.filter((other) => Math.abs(other - ms) < 50).length <= 8)";
    expect(judged(hello("Math.random() * 5_000"), checked(isSpread)).passes).toEqual([true]);
  });

  test("a wait that is too long once in 10,000 draws fails", () =>
    expect(judged(hello("Math.random() * 10_001"), checked("times.at(-1) <= 10_040")).passes).toEqual([
      false,
    ]));

  test("an integer seed gives the numbers of 1.4.0, and one that ends in .5 loads them", () => {
    const code = `const app = { "GET /": () => [Math.random(), crypto.randomUUID()].join(" ") };
const run = simulateServices({ app }, { requests: [{ client: "Ann", operation: "GET /" }] });
[1_000_001, 0.5].map((choiceSeed) => replay(run, { choiceSeed }).history.at(-1).result).join("; ")`;
    const [ordinary, loaded] = JSON.parse(evaluate("", code).outputs[0].text).split("; ");
    expect(ordinary).toBe("0.8175981339930166 c322645c-b542-46f9-aeeb-f4e7ef98b837");
    expect(loaded).toMatch(/^\d\.\d+e-\d+ 00000.*00000$/);
  });
});

describe("an endless loop", () => {
  /** Without a guard, the cases would exceed the budget of the cell. */
  const scene = (bytes = 0) => `const store = { "GET /": () => "x".repeat(${bytes}) };
const day = (client, latencyMs) =>
  simulateServices({ app: { "GET /": () => read() }, store }, { requests: [{ client, operation: "GET /" }], latencyMs });
const cases = Object.fromEntries(["Bob", "Cy", "Di", "Ed", "Flo", "Gus"].map((client) => [client, day(client, 2)]));
judgeScene(day("Ann", 2).drawn({
  cases,
  checks: {
    "nobody reads nonsense": (_, [{ result }]) => result !== "nonsense",
    "each read ends": (_, [{ client, result }]) => result !== null || client + " waits in vain.",
  },
}));`;
  const loop = 'async function read() { for (;;) await fetch("http://store/"); }';

  test("is named by the scene's own run, and most cases are never simulated", () => {
    const { passes, words } = judged(loop, scene());
    expect(passes).toEqual([false, false]);
    expect(words[0]).toMatch(/^The opponent stopped early/);
    expect(words[1]).toMatch(/^Ann waits in vain\./);
  });

  test("is named by a check even if its run is too large to be judged", () =>
    expect(judged(loop, scene(500)).words[1]).toMatch(
      /^Ann waits in vain\. Look for a loop that never ends\./,
    ));

  test("in a case that was not simulated at once still fails, and such a run can be read", () => {
    const answer =
      'async function read(times) { while (times-- > 0) await fetch("http://store/"); return "done"; }';
    const code = `const day = (times) => simulateServices(
  { app: { "GET /": () => read(times) }, store: { "GET /": () => 1 } },
  { requests: [{ client: "Ann", operation: "GET /" }], latencyMs: 1, patienceMs: times > 5_500 ? 100 : 20_000, untilMs: times > 5_500 ? 200 : 21_000 },
);
day(5_500);
const run = day(1);
const cases = { Endless: day(Infinity) };
judgeScene(run.drawn({ cases, checks: { ends: (_, [{ result }]) => result === run.history[1].result || "No end." } }));`;
    expect(judged(answer, code).words[0]).toMatch(/^Endless: No end\./);
  });
});

describe("an endless timer", () => {
  const scene = `
const store = { state: { isOpen: true, isDone: false }, "GET /": () => 1, "POST /close": ({ state }) => void (state.isOpen = false), "POST /done": ({ state }) => void (state.isDone = true) };
let latestMs = 0;
const judgment = judgeScene(simulateServices({ app: { start: () => void begin() }, store }).drawn({
  checks: {
    open({ store }, _, { timeMs }) {
      latestMs = Math.max(latestMs, timeMs);
      return store.isOpen;
    },
    done: ({ store }) => store.isDone,
  },
}));
JSON.stringify({ passes: judgment.findings.map(({ passes }) => passes), latestMs })`;
  const post = (path) => `fetch("http://store/${path}", { method: "POST" })`;
  function after(code, judge = scene) {
    const answer = `function begin() { setInterval(() => fetch("http://store/"), 15_000); ${code} }`;
    return JSON.parse(JSON.parse(evaluate(answer, judge).outputs[0].text));
  }

  test("ends the run some minutes after the last change", () => {
    const { passes, latestMs } = after(post("done"));
    expect(passes).toEqual([true, true]);
    expect(latestMs).toBeGreaterThan(180_000);
    expect(latestMs).toBeLessThan(600_000);
  });

  test("does not run for as long again after a late request", () => {
    const late = scene.replace(
      "store })",
      'store }, { requests: [{ client: "Ann", at: "store", operation: "GET /", atMs: 3_600_000 }] })',
    );
    const { passes, latestMs } = after(post("done"), late);
    expect(passes).toEqual([true, true]);
    expect(latestMs).toBeGreaterThan(3_780_000);
    expect(latestMs).toBeLessThan(4_200_000);
  });

  test("does not hide the harm of a longer timer", () =>
    expect(after(`${post("done")}; setTimeout(() => ${post("close")}, 3_600_000)`).passes).toEqual([
      false,
      true,
    ]));

  test("may take longer to do its job", () =>
    expect(
      after(`setInterval(() => performance.now() > 1_800_000 && ${post("done")}, 10_000)`).passes,
    ).toEqual([true, true]));
});
