/** The opponent's generated scenarios against ordinary code. */
import { beforeAll, describe, expect, test } from "vitest";
import { executeChain } from "../runtime/index.ts";
import { library } from "./library.ts";

const opponentModule = "lightcone/diagrams/opponent";

beforeAll(() =>
  library.load(["lightcone/simulation", "lightcone/services", "lightcone/checkers/judge", opponentModule]),
);

const paidOnce = `{
  "nobody pays twice": { each: ({ client, facts }, { bank }) => !(bank.charges[facts.order] > 1) || client + " pays twice." },
  "everybody pays": {
    each: ({ client, facts, isInterrupted }, { bank }) => isInterrupted || facts.order in bank.charges || client + " pays nothing.",
  },
}`;

const shop = ({ limits = "{ customers: 40, lose: { perCall: 1 } }", checks = paidOnce, more = "" } = {}) => `
import { simulateServices } from "lightcone/services";
import { judgeScene } from "${opponentModule}";
const bank = {
  state: { charges: {}, _keys: {}, fee: 0 },
  "POST /charges"({ state, body, query }) {
    if (!state._keys[query.key]) state.charges[body] = (state.charges[body] ?? 0) + 1;
    state._keys[query.key] = true;
    return state.fee;
  },
};
const orders = (id, dollars) => ({ operation: "POST /orders order-" + id, facts: { order: "order-" + id, dollars } });
const services = { shop: { "POST /orders": ({ body }) => pay(body) }, bank };
judgeScene(simulateServices(services, { requests: [{ client: "Ann", ...orders(7, 1) }] }).drawn({
  scenarios: { request: ({ id, any }) => orders(id, any.of(1, 99)), limits: ${limits}, ${more} },
  checks: ${checks},
}));`;

const paying = (key = "order", { attempts = 3, before = "" } = {}) => `${before}
async function pay(order) {
  const key = ${key};
  for (let attempt = 0; attempt < ${attempts}; attempt++) {
    const options = { method: "POST", body: order, signal: AbortSignal.timeout(500) };
    const response = await fetch("http://bank/charges?key=" + key, options).catch(() => null);
    if (response) return response.json();
  }
  return "sorry";
}`;

function evaluate(answer, scene, settings = {}) {
  const chain = [
    { id: "answer", source: answer, isNodeMemory: true },
    { id: "answer/test", source: scene },
  ];
  const request = { chain, seed: 1, budget: 60_000, opponent: { effort: 0.1, ...settings } };
  return executeChain(request, { library, realm: globalThis });
}

function judge(answer, scene = shop(), settings = {}) {
  const { error, outputs } = evaluate(answer, scene, settings);
  expect(error).toBeNull();
  return outputs.at(-1).shown.data;
}

const tellFailure = ({ findings }) => {
  const { says, account } = findings.find(({ passes }) => !passes);
  return [says, account?.advice, account?.clues].join(" ");
};

const countScenarios = ({ findings }) =>
  Number(/([\d,]+) generated/.exec(findings[0].says)[1].replace(",", ""));

describe("a right answer", () => {
  test("passes, and hears what it has withstood", () => {
    const { passes, findings } = judge(paying());
    expect(passes).toBe(true);
    expect(findings[0].says).toMatch(/withstands \d+ generated scenarios with up to 40 customers/);
  });

  test("gets the same judgment each time", () => expect(judge(paying())).toEqual(judge(paying())));

  test.each([
    ["a random key", "crypto.randomUUID()"],
    ["a heartbeat", "((timer ??= setInterval(() => {}, 100)), order)"],
    ["many timers", "(Array.from({ length: 300 }, () => setTimeout(() => {}, 5)), order)"],
  ])("faces as many scenarios as the solution with %s", (_, key) => {
    const scene = shop({ limits: "{ customers: 3, lose: { perCall: 1 } }" });
    const solved = judge(paying(), scene, { isSolution: true });
    const judgment = judge(paying(key, { before: "let timer;" }), scene, { baseline: solved.baseline });
    expect(judgment.passes).toBe(true);
    expect(countScenarios(judgment)).toBeGreaterThanOrEqual(countScenarios(solved));
  });

  test("faces fewer scenarios under small limits", { tags: "deep" }, () => {
    const small = judge(paying(), shop({ limits: "{ customers: 1 }" }));
    expect(countScenarios(small)).toBeLessThan(countScenarios(judge(paying())));
  });
});

describe("a failure is a short story", () => {
  test("with one customer and one loss", () =>
    expect(tellFailure(judge(paying("order", { attempts: 1 })))).toMatch(
      /^Ann pays nothing\..*At 0 ms, Ann sends “POST \/orders order-1” to the shop\. At 20 ms, the call .* from the shop to the bank gets lost\.\s*$/,
    ));

  test("whose check a page quotes as a rule", () =>
    expect(judge(paying("order", { attempts: 1 })).findings[1].account.isRule).toBe(true));

  test("with two customers at the same moment", () =>
    expect(tellFailure(judge(paying("Date.now()")))).toMatch(
      /At 0 ms, Ann sends .* At 0 ms, Bea sends [^.]*\.\s*$/,
    ));

  test("with a crowd as one wave, just larger than a number of the code", () => {
    const judgment = judge(paying("count++ % 17", { before: "let count = 0;" }));
    expect(tellFailure(judgment)).toMatch(/18 customers send requests such as/);
    expect(JSON.stringify(judgment.findings[1].shows)).toContain("Ann 1–18");
  });

  test("with a restart, which erases a counter", () => {
    const scene = shop({ limits: '{ customers: 3, crash: { nodes: ["shop"], upToMs: 1000, times: 1 } }' });
    expect(tellFailure(judge(paying("count++", { before: "let count = 0;" }), scene))).toMatch(
      /a crash stops the shop/,
    );
  });

  describe("about the facts and the states that the opponent has chosen", () => {
    const checks =
      '{ "it is cheap": { each: ({ facts, result }) => facts.dollars + result < 104 || "Too dear." } }';
    const state = "state: ({ any }) => ({ bank: { fee: any.of(0, 5), _isNew: any.of(false, true) } })";

    test("which names only those that the failure needs", () =>
      expect(judge(paying(), shop({ checks, more: state })).findings[0].account.clues).toMatch(
        /^At the start, “fee” is 5 on the node bank\. At 0 ms, .* For Ann, “dollars” is 99\.$/,
      ));

    test("in the author's words", () => {
      const words = 'words: { fee() {}, dollars: (dollars, client) => client + " owes $" + dollars }';
      expect(judge(paying(), shop({ checks, more: `${state}, ${words}` })).findings[0].account.clues).toBe(
        "At 0 ms, Ann sends “POST /orders order-1” to the shop. Ann owes $99.",
      );
    });
  });

  test("with the key that differs between two attempts", () => {
    const answer = paying().replace('"http://bank/charges?key=" + key', "$& + attempt");
    expect(tellFailure(judge(answer))).toMatch(
      /differ in key, which is first “order-10” and then “order-11”/,
    );
  });

  test("that begins with a refused call only if no route fits it", () => {
    expect(judge(paying().replace("/charges", "/charge")).findings[1].says).toMatch(/^The call .* 404/);
    const scene = shop().replace(
      "    if (!state._keys",
      'return Response.json("no card", { status: 404 }); $&',
    );
    const { says, account } = judge(paying(), scene).findings[1];
    expect(says).toBe("Ann pays nothing.");
    expect(account.clues).toContain("gets the status 404");
  });

  test("that ends before the timer of an answered call", () => {
    const checks = '{ "few come": (_, answers) => answers.length < 6 || "Too many." }';
    const [{ shows, account }] = judge(paying(), shop({ checks })).findings;
    expect(shows.data.events.at(-1).kind).toBe("timer");
    expect(shows.data.events[account.event].kind).toBe("message");
  });
});

describe("a failure names", () => {
  const never = '{ "it fails": () => "No." }';
  const helpers = `
async function ask(path) {
  await new Promise((wake) => setTimeout(wake, 5));
  return fetch("http://bank/charges?key=" + path, { method: "POST" });
}
const tell = (path) => void ask(path);`;

  function judgeWithHelpers(answer, scene = shop({ checks: never })) {
    const chain = [
      { id: "helpers", source: helpers },
      { id: "answer", source: answer, isNodeMemory: true },
      { id: "answer/test", source: scene },
    ];
    const request = { chain, seed: 1, budget: 60_000, opponent: { effort: 0.1 } };
    return executeChain(request, { library, realm: globalThis }).outputs.at(-1).shown.data.findings[0];
  }

  test("the lines of the answer that made its calls, even through the lesson's functions, and their node", () => {
    const { lines, account } = judgeWithHelpers(`async function pay(order) {
      tell("a");
      await Promise.all(["b", "c"].map((key) => ask(key)));
      await fetch("http://bank/charges?key=d", {
        method: "POST",
        signal: AbortSignal.timeout(500),
      });
    }`);
    expect(lines.map(({ line, count, others }) => [line, count + others])).toEqual([
      [2, 1],
      [3, 2],
      [4, 1],
    ]);
    expect(account.node).toBe("shop");
  });

  test.each(["", "async "])(
    "no line for a call that the scene makes after the %sfunction of the answer",
    (kind) => {
      const scene = shop({ checks: never }).replace("=> pay(body)", "=> (pay(body), ask(body))");
      expect(judgeWithHelpers(`const pay = ${kind}(order) => String(order);`, scene).lines).toBeUndefined();
    },
  );

  test("the node that its check blames", () => {
    const scene = shop({ checks: '{ "it fails": () => fails("No.", { node: "bank" }) }' });
    const withImport = `import { fails } from "lightcone/checkers/judge";${scene}`;
    expect(judge(paying(), withImport).findings[0].account.node).toBe("bank");
    expect(evaluate(paying(), withImport.replace('node: "bank"', 'node: "bnak"')).error.message).toMatch(
      /fails\(\{ node \}\) is "bnak", but the run has only shop, bank/,
    );
  });
});

describe("the limits", () => {
  const limits = `{
    customers: 9,
    longestGapMs: 5000,
    lose: { between: ["shop", "bank"], times: 2 },
    delay: { upToMs: 700, times: 2 },
    crash: { nodes: ["bank"], upToMs: 300, times: 1 },
    pause: { nodes: ["shop"], upToMs: 400, times: 3 },
    faults: 5,
  }`;
  const measures = {
    "answers.length": 9,
    "Math.max(0, ...answers.slice(1).map(({ atMs }, place) => Math.round(atMs - answers[place].atMs)))": 5_000,
    'of("crash").length': 1,
    'of("pause").length': 3,
    'of("delay").length': 2,
    'longest("crash")': 300,
    'longest("pause")': 400,
    'longest("delay")': 720,
  };
  const checksBelow = (comparison) => {
    const checks = Object.entries(measures).map(
      ([measure, most]) => `${JSON.stringify(measure)}(_, answers, { faults }) {
        const of = (kind) => faults.filter((fault) => fault.kind === kind);
        const longest = (kind) => Math.max(0, ...of(kind).map(({ timeMs, untilMs }) => Math.round(untilMs - timeMs)));
        return ${measure} ${comparison} ${most};
      }`,
    );
    return checks.map((check) => `{ ${check} }`);
  };

  test("are never exceeded", () => {
    const checks = `Object.assign(${checksBelow("<=").join(", ")})`;
    const judgment = judge(paying(), shop({ limits, checks }), { effort: 0.3 });
    expect(judgment.passes || tellFailure(judgment)).toBe(true);
  });

  test("are all reached", { tags: "deep" }, () => {
    const judgments = checksBelow("<").map((checks) =>
      judge(paying(), shop({ limits, checks }), { effort: 1 }),
    );
    expect(judgments.map(({ findings }) => findings[0].says)).toEqual(
      judgments.map(() => expect.stringMatching(/^The check .* fails/)),
    );
  });

  test("are in the solution's judgment as phrases, with the names of the checks", () => {
    const { rules } = judge(paying(), shop(), { isSolution: true });
    expect(rules.checks).toEqual(["nobody pays twice", "everybody pays"]);
    expect(rules.limits.flat()).toContainEqual({ key: "limitPerCall", count: 1 });
  });

  test.each([
    ["{ customers: 0 }", /customers.*from 1 to 500/],
    ["{ customers: 501 }", /customers.*from 1 to 500/],
    ["{}", /has a request, but .*customers is missing/],
    ["{ customers: 2, clocks: { offByMs: -5 } }", /offByMs.*from 1 to/],
    ['{ customers: 2, pause: { nodes: ["bank"] } }', /upToMs/],
    ["{ customers: 2, loss: {} }", /loss/],
    ["{ customers: 2, delay: {} }", /upToMs/],
    ["{ customers: 2, latencyMs: [9, 1] }", /the least and the most/],
    ['{ customers: 2, crash: { nodes: ["bnak"], upToMs: 5 } }', /"bnak".*use shop, bank/],
  ])("%s is refused", (wrong, message) =>
    expect(evaluate(paying(), shop({ limits: wrong })).error.message).toMatch(message),
  );
});

test("customers without a request are refused", () =>
  expect(evaluate(paying(), shop({ more: "request: undefined" })).error.message).toMatch(
    /no customer can come without scenarios.request/,
  ));

describe("an earlier trouble goes on", () => {
  const isReached = (limits, condition) => {
    const checks = `{ "it never happens": (_, answers, { faults }) =>
      !answers.some((answer) => faults.some((fault) => ${condition})) || "It happens." }`;
    return !judge(paying(), shop({ limits, checks }), { effort: 0.4 }).passes;
  };

  test("with a customer whose request arrives just before a timeout", () => {
    const condition = 'fault.nodes[0] === "shop" && answer.atMs + 20 === fault.timeMs + 499';
    expect(isReached("{ customers: 9, lose: { perCall: 1 } }", condition)).toBe(true);
  });

  test("with a customer who comes right after a restart, and loses her call", () => {
    const limits =
      '{ customers: 9, lose: { perCall: 1 }, crash: { nodes: ["shop"], upToMs: 777, times: 1 } }';
    const condition = `fault.kind === "restart" && fault.timeMs > 777 && Math.abs(answer.atMs - fault.timeMs) < 3
      && answer.faults.some(({ kind }) => kind === "lose")`;
    expect(isReached(limits, condition)).toBe(true);
  });
});

test("a customer can repeat an earlier request", () => {
  const repeating = "request: ({ id, any, earlier }) => any.of(orders(id, 1), ...earlier.slice(-1))";
  const judgment = judge(paying("crypto.randomUUID()"), shop({ more: repeating }));
  expect(tellFailure(judgment)).toMatch(/pays twice.*Ann sends “(.*?)”.*Bea sends “\1”/);
});

test("a message can be a day late", () => {
  const limits = "{ customers: 1, delay: { upToMs: 86_400_000, times: 3 } }";
  const checks =
    '{ "it is early": (_, answers, { faults }) => faults.every(({ untilMs }) => untilMs < 80_000_000) }';
  expect(tellFailure(judge(paying(), shop({ limits, checks }), { effort: 1 }))).toMatch(
    /delayed by (24 hours|8\d,\d{3} seconds)/,
  );
});

test("the first state of something that is no table is refused", () =>
  expect(evaluate(paying(), shop({ more: "state: () => ({ bnak: {} })" })).error.message).toMatch(
    /"bnak".*tables/,
  ));

describe("a search that proves nothing does not pass", () => {
  test("if the code is too busy for a scenario to end", () => {
    const chatter = `async function pay(order) {
      const call = () => fetch("http://bank/charges?key=" + order, { method: "POST", body: order });
      if (order !== "order-7") for (let turn = 0; turn < 200; turn++) (async () => { while (true) await call(); })();
      await call();
      return order === "order-7" ? "paid" : new Promise(() => {});
    }`;
    const { passes, findings } = judge(chatter, shop({ limits: "{ customers: 2 }" }));
    expect(passes).toBe(false);
    const says = expect.stringContaining("It sends “POST /charges?key=order-1” again and again");
    expect(findings).toMatchObject([{ untested: true, says }, { untested: true }]);
  });

  test("if a fault of the limits never strikes the solution", () => {
    const checks = '{ "she reads it": { each: ({ result }) => result === "free" } }';
    const { findings } = judge('const pay = () => "free";', shop({ checks }), { isSolution: true });
    expect(findings[0]).toMatchObject({ untested: true, says: expect.stringContaining("`lose`") });
  });
});
