import { fails, judge } from "@lightcone/checkers/judge";
import { factsIn, focusedOn, stagingOf, storyOf } from "@lightcone/diagrams/scene";
import { crashRecovery, effects, executionOf, simulate, steady } from "@lightcone/simulation";
import { asLive, shownRunOf } from "@lightcone/simulation/parts";
import { outcomeOf } from "./rules.ts";
import { describe, expect, test } from "vitest";
import { explainInconclusive } from "./inconclusive.ts";
import { createGame, followScript, judgeScene } from "./index.ts";
import { askOpponent } from "../test/ask.ts";

const { reply, send, setTimer, cancelTimer, choose } = effects();
const meter = { spend() {} };

/** A passes each order to B, which ships it. A tries again until B has confirmed, and B ignores a key that it has seen. */
function shop({ keyOf = (id) => id, tries = Infinity, waitMs = 50, ...handlers } = {}) {
  const ask = (id, attempt) => [
    send("B", { type: "Ship", id, key: keyOf(id, attempt) }),
    ...(attempt < tries ? [setTimer("again", { afterMs: waitMs }, id)] : []),
  ];
  return {
    name: "shop",
    init: () => [{ keys: [], attempts: 1 }],
    onRequest: (state, { id }) => [state, ...ask(id, 1)],
    onMessage: {
      Ship: (state, { id, key }) => [
        { ...state, keys: [...new Set([...state.keys, key])] },
        send("A", { type: "Shipped", id }),
      ],
      Shipped: (state, { id }) => [state, reply(id, "thanks"), cancelTimer("again", id)],
    },
    onTimer: {
      again: (state, { key }) => [
        { ...state, attempts: state.attempts + 1 },
        ...ask(key, state.attempts + 1),
      ],
    },
    ...handlers,
  };
}

const order = (client, atMs = 0) => ({ client, at: "A", atMs, operation: "order" });
const model = steady({ latencyMs: 10, loss: 0, failures: crashRecovery({ f: 1 }) });
const day = (protocol, ...requests) => simulate(protocol, { nodes: 2, model, requests });

const checks = {
  "nothing is shipped twice": ({ B }, answers) =>
    B.keys.length <= answers.length || `B ships ${B.keys.length} parcels.`,
  served: {
    sentence: "everybody is served",
    check: ({ B }, answers) =>
      (B.keys.length >= answers.length && answers.every(({ result }) => result === "thanks")) ||
      fails("Somebody gets nothing.", { reason: "unserved", advice: "Try again." }),
  },
};
const goal = { text: "Get two parcels.", moves: 2, faults: { lose: true, between: ["A", "B"] } };

function game(options, picture = {}) {
  const protocol = shop(options);
  const cases = { "With two customers": day(protocol, order("Ann"), order("Bob", 5_000)) };
  return day(protocol, order("Ann")).drawn({ goal, checks, cases, ...picture });
}

const newKeys = { keyOf: (id, attempt) => `${id} ${attempt}` };
const oneKey = { keyOf: () => "key" };
const resultsOf = (run) =>
  judgeScene(run, meter).findings.map(
    ({ passes, untested, says }) => passes || (untested ? "untested" : says),
  );
const lastCaption = ({ steps }) => `${steps.at(-1).words()} ${steps.at(-1).stress?.text ?? ""}`.trim();
const captionOf = (run) => lastCaption(storyOf(stagingOf(executionOf(shownRunOf(run)))));

describe("the mark", () => {
  test.each([
    ["a right repair", {}, [true, true]],
    ["a retry long after the horizon", { waitMs: 60_000 }, [true, true]],
    ["a new key for each attempt", newKeys, ["B ships 2 parcels.", true]],
    ["a new key long after the horizon", { ...newKeys, waitMs: 60_000 }, ["B ships 2 parcels.", true]],
    ["too few attempts", { tries: 2 }, [true, "Somebody gets nothing. Try again."]],
    ["one key for all", oneKey, [true, "With two customers: Somebody gets nothing. Try again."]],
  ])("each check has its own result for %s", (_, options, expected) =>
    expect(resultsOf(game(options))).toEqual(expected),
  );

  test("the findings have the ids and the verdict that judge gives", () => {
    const served = { sentence: "everybody is served", check: () => true };
    const same = judge({ "nothing is shipped twice": () => fails("Two.", { reason: "check 1" }), served });
    const { format, signature, verdict } = same;
    expect(judgeScene(game(newKeys), meter)).toMatchObject({ format, signature, verdict, passes: false });
    expect(judgeScene(game({ tries: 1 }), meter).findings[1]).toMatchObject({
      id: "served",
      code: "unserved",
    });
  });

  test("a failure has a reason only if its check gives one, so that other feedback needs a pattern", () => {
    expect(judgeScene(game(newKeys), meter).findings[0]).toMatchObject({ reason: null, code: "check 1" });
    expect(judgeScene(game({ tries: 1 }), meter).findings[1].reason).toBe("unserved");
  });

  test("a failure shows the shortest play, and tells what the opponent did", () => {
    const [{ shows, account }] = judgeScene(game(newKeys), meter).findings;
    expect(account.clues).toMatch(/^The opponent's move: Lose .*Shipped.* from B to A/);
    const focused = focusedOn({ event: account.event, headline: account.headline }, stagingOf(shows.data));
    const captions = storyOf(focused, { focus: focused.focus }).steps.map((step) => step.words());
    expect(captions.join(" ")).toMatch(/Shipped.*lost|los.*Shipped/);
    expect(shows.data.appearance.goal).toBeUndefined();
  });

  test("a failure of the scene's own run comes before that of a shorter case", () => {
    const protocol = shop(oneKey);
    const orders = [order("Ann"), order("Bob", 100), order("Cy", 200)];
    const cases = { "On a quiet day": day(protocol, ...orders.slice(0, 2)) };
    const run = day(protocol, ...orders).drawn({ checks, cases });
    expect(resultsOf(run)).toEqual([true, "Somebody gets nothing. Try again."]);
  });

  test("an attack on the scene's own run comes before a case that fails every check without a move", () => {
    const broken = day(shop(), order("Ann")).drawn({
      checks: {
        "nothing is shipped twice": () => "In the case.",
        served: { ...checks.served, check: () => false },
      },
    });
    expect(resultsOf(game(newKeys, { cases: { Broken: broken } }))[0]).toBe("B ships 2 parcels.");
  });

  test("the picture of a failure words its fields as the scene does, and does not blame the last answer", () => {
    const [{ shows, account }] = judgeScene(game(newKeys), meter).findings;
    const focused = focusedOn({ ...account, isChosen: true }, stagingOf(shows.data));
    expect(focused.focus.marked).toEqual([]);
    expect(factsIn(["has"], { has: "2 lamps" }, focused)).toMatchObject([{ text: "has 2 lamps" }]);
  });

  test("the search spends nothing of the cell's budget, and repeats itself exactly", () => {
    let spent = 0;
    const first = judgeScene(game(newKeys), { spend: (events) => (spent += events) });
    expect([spent, first.fingerprint]).toEqual([0, judgeScene(game(newKeys), meter).fingerprint]);
  });

  test("an exception that only a loss provokes fails, with its stack", () => {
    const [finding] = judgeScene(
      game({ onTimer: { again: (state) => state.missing.field } }),
      meter,
    ).findings;
    expect(finding).toMatchObject({ passes: false, code: "throws", thrown: { during: { node: "A" } } });
    expect(finding.thrown.stack).toContain("judge-scene.test.ts");
  });

  test("the message of an error keeps its own punctuation", () => {
    function ask() {
      throw new Error("Did you mean B?");
    }
    expect(resultsOf(game({ onTimer: { again: ask } }))[0]).toMatch(/throws Error: Did you mean B\?$/);
    expect(resultsOf(game({}, { checks: { ask }, cases: {} }))[0]).toMatch(/Did you mean B\?$/);
  });

  test("a timer that never stops fails with a sentence about it", () => {
    const again = (state, { key }) => [
      { ...state, attempts: state.attempts + 1 },
      setTimer("again", { afterMs: 50 }, key),
    ];
    const run = game({ onTimer: { again } }, { goal: { ...goal, moves: 1 }, cases: {} });
    expect(judgeScene(run, meter).findings[1].account.clues).toMatch(/still goes on.*Ann has no answer yet/);
  });

  test("a run with too much data is told that limit, in an exercise and in a second round", () => {
    const run = day(shop({ keyOf: () => "x".repeat(2_000_000) }), order("Ann")).drawn({ checks, goal });
    expect(resultsOf(run)[0]).toMatch(/more than 2,000,000 characters. Send and store less/);
    expect(JSON.stringify(judgeScene(run, meter)).length).toBeLessThan(10_000);
    const question = { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false };
    expect(askOpponent([run], question, meter)).toMatchObject({ kind: "unjudged", limit: "characters" });
  });

  test(
    "a run with too many events is told that limit, unless a check names the harm",
    { tags: "deep" },
    () => {
      const wait = (state) => [state, setTimer("again", { afterMs: 1 })];
      const protocol = shop({ onRequest: wait, onTimer: { again: wait } });
      const run = simulate(protocol, {
        nodes: 2,
        model,
        requests: [order("Ann")],
        until: { timeMs: 110_000, events: 110_000 },
      });
      const once = checks["nothing is shipped twice"];
      expect(resultsOf(run.drawn({ checks: { once } }))[0]).toMatch(
        /more than 100,000 events. Look for a loop/,
      );
      expect(resultsOf(run.drawn({ checks }))).toEqual(["untested", "Somebody gets nothing. Try again."]);
    },
  );

  test("a run that is drawn without options keeps its checks", () =>
    expect(resultsOf(game().drawn())).toEqual([true, true]));

  test("the search reports its plays as a number", () => {
    const reported = [];
    judgeScene(game(), { spend: (_events, _status, plays) => reported.push(plays) });
    expect(reported.every(Number.isInteger)).toBe(true);
    expect(Math.max(...reported)).toBeGreaterThan(0);
  });

  test("code that is right only with most random numbers fails with another seed", () => {
    const lucky = {
      onRequest: (state, { id }) => [{ ...state, id }, choose("luck", [...Array(20).keys()])],
      onChoice: { luck: (state, luck) => (luck === 0 ? [state] : shop().onRequest(state, state)) },
    };
    const run = day(shop(lucky), order("Ann")).drawn({ checks });
    expect(captionOf(run)).toMatch(/^✓|. ✓/);
    expect(judgeScene(run, meter).findings[1].account.clues).toMatch(/with unlucky ones/);
  });

  test("the opponent presses buttons between captions, and has no menus that the goal does not name", () => {
    const moves = { "Bob orders": { client: "Bob", at: "A", operation: "order" } };
    const ask = (state, { id }) => [state, send("B", { type: "Ship", id, key: `after ${state.attempts}` })];
    const Shipped = (state, { id }) => [{ ...state, attempts: state.attempts + 1 }, reply(id, "thanks")];
    const racy = { onRequest: ask, onMessage: { ...shop().onMessage, Shipped } };
    const picture = { moves, goal: { text: "Break it.", moves: 1 }, cases: {}, narrate: () => undefined };
    expect(resultsOf(game(racy, picture))).toEqual([true, "Somebody gets nothing. Try again."]);
    expect(resultsOf(game({ tries: 1 }, picture))).toEqual([true, true]);
  });

  test("a cut, its repair and a delay are moves of the opponent if the menus have them", () => {
    const isCalm = (_, __, { faults }) => faults.map(({ kind }) => kind).join() !== "cut,repair" || "Healed.";
    const picture = {
      goal: { text: "", moves: 2, faults: { cut: true } },
      checks: { calm: isCalm },
      cases: {},
    };
    expect(resultsOf(game({ tries: 2 }, picture))).toEqual(["Healed."]);
    const delays = { goal: { text: "", moves: 1, faults: { delay: ["Ship"] } }, cases: {} };
    expect(resultsOf(game(newKeys, delays))[0]).toBe("B ships 2 parcels.");
  });

  test("a case may have its own checks and its own goal", () => {
    const own = { ...checks, "nothing is shipped twice": (_, __, { down }) => down.length === 0 || "Down." };
    const crashes = { checks: own, goal: { text: "", moves: 1, faults: { crash: ["B"] } } };
    const cases = { "At night": day(shop({ tries: 3 }), order("Ann")).drawn(crashes) };
    expect(resultsOf(game({}, { cases }))[0]).toBe("At night: Down.");
  });

  test("a check that nothing has exercised is untested", () => {
    expect(resultsOf(day(shop()).drawn({ checks }))).toEqual(["untested", "untested"]);
    expect(resultsOf(day(shop()).drawn({ checks, goal }))).toEqual(["untested", "untested"]);
  });

  test("a pass says how deep the search was complete", () =>
    expect(judgeScene(game(), meter).findings[0].says).toMatch(
      /The search was complete for up to 2 moves\.$/,
    ));

  test("a search that cannot finish goes on by seeds, and says so", { tags: "deep" }, () => {
    const run = game({}, { goal: { ...goal, moves: 40 } });
    const says = expect.stringMatching(/complete for up to \d+ moves\. .* chose [\d,]+ of them at random\.$/);
    expect(judgeScene(run, meter).findings).toMatchObject([
      { passes: true, says },
      { passes: true, says },
    ]);
    const question = { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false };
    const survived = { searches: [askOpponent([run], question, meter)], settings: 1, hasAllSettings: true };
    expect(explainInconclusive(survived, executionOf(run).appearance.goal)).toContain("proves nothing");
  });

  test("an unanswered request that fails a check ends the search before any case", () => {
    const cases = {
      Unseen: day(shop(), order("Ann")).drawn({
        checks: { ...checks, "nothing is shipped twice": () => false },
      }),
    };
    const run = game({ onRequest: (state) => [state] }, { cases });
    expect(resultsOf(run)).toEqual(["untested", "Somebody gets nothing. Try again."]);
  });

  test("a request that the checks leave unanswered on purpose is no failure, and the search goes on", () => {
    const silent = (options) => ({
      ...options,
      onMessage: { ...shop().onMessage, Shipped: (state, { id }) => [state, cancelTimer("again", id)] },
    });
    const picture = { checks: { once: checks["nothing is shipped twice"] } };
    expect(resultsOf(game(silent({}), picture))).toEqual([true]);
    expect(resultsOf(game(silent(newKeys), picture))).toEqual(["B ships 2 parcels."]);
  });

  test.each([
    [7, "must end with one run"],
    [day(shop()), "has no checks"],
    [game({}, { goal: { ...goal, repair: { text: "", proof: "why" } } }), "cannot be a task"],
  ])("a value that is not a task is a mistake (%#)", (value, words) =>
    expect(() => judgeScene(value, meter)).toThrow(words),
  );
});

describe("the game", () => {
  const played = (run, ...script) => followScript(createGame(run), script).position;
  const question = { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false };
  const hint = (run) => askOpponent([run], { ...question, checksDuty: false }, meter);

  test("breaking the first check wins, and any other play ends with the verdict", () => {
    const { script } = hint(game(newKeys));
    const won = played(game(newKeys), ...script);
    expect([outcomeOf(won), won.story.steps.at(-1).words()]).toEqual(["won", "B ships 2 parcels."]);
    expect(lastCaption(played(game(), ...script).story)).toMatch(
      /^✓ Nothing is shipped twice\. Everybody is served\./,
    );
    expect(lastCaption(played(game({ tries: 1 }), ...script).story)).toMatch(/^✗ Somebody gets nothing\./);
  });

  test("the author's own goal and captions take precedence", () => {
    const { script } = hint(game(newKeys));
    const own = (options) => played(game(newKeys, { goal: { ...goal, ...options } }), ...script);
    expect(
      own({ won: () => "Two!" })
        .story.steps.at(-1)
        .words(),
    ).toBe("Two!");
    expect(lastCaption(own({ atEnd: () => false, missed: () => "No." }).story)).toMatch(/^No\./);
  });

  test("a repeated attack does not beat a repair that is slower than the horizon", () => {
    const { turns } = hint(game(newKeys));
    const slow = game({ waitMs: 60_000 }, { checks: { served: checks.served }, cases: {} });
    expect(askOpponent([slow], { kind: "replay", run: 0, turns }, meter)).toMatchObject({
      isWon: false,
      skipped: [],
    });
  });

  test("an attack names the case in which it wins, and finding none proves nothing", () => {
    expect(askOpponent([game(oneKey)], question, meter)).toMatchObject({ kind: "idle", case: 0, turns: [] });
    const searches = [askOpponent([game()], question, meter)];
    const survived = { kind: "survived", searches, settings: 1, hasAllSettings: true };
    expect(explainInconclusive(survived, executionOf(game()).appearance.goal)).toContain("proves nothing");
  });
});

describe("a scene without a goal", () => {
  const ticket = (options, picture) => {
    const cases = { "On another day": [day(shop(options), order("Ann"), order("Bob"))] };
    return day(shop(options), order("Ann")).drawn({ checks, cases, ...picture });
  };

  test("ends with the verdict, after the author's last caption", () => {
    const narrate = ({ isLast }) => isLast && "Ann is happy.";
    expect(captionOf(ticket({}, { narrate }))).toBe(
      "Ann is happy. ✓ Nothing is shipped twice. Everybody is served.",
    );
  });

  test("shows a case only if its own run passes", () => {
    expect(captionOf(ticket(oneKey))).toMatch(/✗ On another day: Somebody gets nothing\.$/);
    expect(captionOf(ticket({ onRequest: (state) => [state] }))).toMatch(/✗ Somebody gets nothing\.$/);
  });

  test.each([
    ["the shortest of the cases that break a check", { Long: [3, "served"], Short: [1, "served"] }, "Short"],
    ["the first of equally long cases", { One: [1, "served"], Two: [1, "served"] }, "One"],
    ["a case that breaks the earliest check", { Short: [1, "served"], Long: [3, "once"] }, "Long"],
    ["no case that the judge has skipped", { Long: [3, "once served"], Short: [1, "once"] }, "Long"],
  ])("shows the run of the verdict: %s", (_, plans, name) => {
    const breaking = (orders, broken) =>
      day(shop(), ...["Ann", "Bob", "Cy"].slice(0, orders).map((client) => order(client))).drawn({
        checks: { once: () => !broken.includes("once"), served: () => !broken.includes("served") },
      });
    const cases = Object.fromEntries(Object.entries(plans).map(([key, plan]) => [key, breaking(...plan)]));
    const run = breaking(2, "").drawn({ cases });
    const { says, shows } = judgeScene(run, meter).findings.find(({ passes }) => !passes);
    expect(says).toMatch(new RegExp(`^${name}: `));
    expect(captionOf(run)).toContain(says);
    expect(shownRunOf(run).fingerprint).toBe(shows.data.fingerprint);
  });

  test("says when a verdict is about a run that goes on", () => {
    const options = { nodes: 2, model, requests: [order("Ann")], until: { timeMs: 15 } };
    const early = simulate(shop(), options).drawn({ checks });
    expect(captionOf(early)).toMatch(/✗ Somebody gets nothing\. \(Judged after 15\sms\.\)$/);
    expect(resultsOf(early)).toEqual([true, true]);
  });
});

describe("services", () => {
  const service = (options) => shop({ init: asLive(() => [{ keys: [], attempts: 1 }]), ...options });

  test("the menus spare the messages of clients, unless the goal names their link", () => {
    const faultsOf = (faults) =>
      executionOf(day(service(), order("Ann")).drawn({ checks, goal: { text: "", faults } })).appearance.goal
        .faults;
    expect(faultsOf({ lose: true })).toEqual({ lose: ["Call", "Answer"] });
    expect(faultsOf({ lose: true, between: ["Ann", "A"] }).lose).toBe(true);
  });

  test("code that never answers fails, even if no check notices", () => {
    const silent = day(service({ onRequest: (state) => [state] }), order("Ann"));
    expect(
      resultsOf(silent.drawn({ checks: { "nothing is shipped": ({ B }) => B.keys.length === 0 } })),
    ).toEqual(["Ann has no answer, although no fault has happened."]);
  });
});

describe("an author's mistakes", () => {
  const run = day(shop(), order("Ann"));

  test.each([
    [{ checks: {} }, "give at least one check"],
    [{ checks: [() => true] }, "give at least one check"],
    [{ checks: { holds: true } }, 'checks["holds"] is true: give a function'],
    [{ checks: { id: { check: () => true } } }, "sentence is missing"],
    [{ checks, cases: [run] }, "needs a name for each run"],
    [{ checks, cases: { Later: () => run } }, 'cases["Later"] is not a run'],
    [{ checks, cases: { Later: [] } }, "give at least one run"],
    [{ cases: { Later: run } }, "no checks to judge it by"],
    [{ checks, cases: { Later: run.drawn({ checks: { other: () => true } }) } }, "give both the same names"],
    [{ checks, cases: { Later: game() } }, "has cases of its own"],
  ])("drawn refuses a wrong form (%#)", (picture, words) => expect(() => run.drawn(picture)).toThrow(words));

  test.each([
    [() => false, "The check “it holds” fails.", false],
    [() => undefined, "The check “it holds” returned nothing: return true, or a sentence", true],
    [async () => true, "returned a promise", true],
    [({ C }) => C.keys, "The check “it holds” throws TypeError", true],
  ])("a check without a sentence never passes (%#)", (check, words, isReported) => {
    const scene = run.drawn({ checks: { "it holds": check }, goal });
    expect(resultsOf(scene)[0]).toContain(words);
    const { failedOptions, goal: judged } = executionOf(scene).appearance;
    expect([failedOptions, "reached" in judged]).toEqual(
      isReported ? [["checks"], false] : [undefined, true],
    );
  });
});

describe("probes", () => {
  const judgeWith = (options, settings) =>
    judgeScene(game(options), { spend() {}, describeAnswer: () => ({ numbers: [], ...settings }) });
  const replay = (options, probes) => judgeWith(options, { probes }).findings.map(({ passes }) => passes);

  test("plays distinguish two mistakes that fail the same check, without the words of their moves", () => {
    const probes = [{ tries: 1 }, { tries: 2 }].map((one) => judgeWith(one, { listsProbes: true }).probes[0]);
    expect(JSON.stringify(probes)).not.toContain("Ship");
    expect(replay({ tries: 1, waitMs: 300 }, probes)).toEqual([false, false]);
    expect(replay({ tries: 2, waitMs: 300 }, probes)).toEqual([true, false]);
    expect(replay({}, probes)).toEqual([true, true]);
  });

  test("the judgment of a wrong answer does not take a protocol for services, which could have scenarios", () =>
    expect(judgeWith(newKeys, { listsProbes: true })).not.toHaveProperty("isOfServices"));

  test("one that does not fit the scene counts as passed", () => {
    const edits = [{ kind: "crash", node: "Z", on: { atMs: 1 } }];
    const stale = [null, {}, { scenario: {} }, { play: { case: 7 } }, { play: { edits, times: [0, 9_000] } }];
    const probes = stale.map((data) => ({ data }));
    expect(replay({}, probes)).toEqual(stale.map(() => true));
  });
});
