/** The opponent's crash of a service loses calls in flight: its verdicts, its scripts, and its play in the page. */
import { library } from "@lightcone/cells/library";
import { executeChain } from "@lightcone/cells/runtime";
import { faultCode, readExecution } from "@lightcone/diagrams/executions";
import { editsOf, outcomeOf, resumed } from "@lightcone/games/rules";
import { focusedOn, stagingOf, storyOf, wordedIn, wordingFor } from "@lightcone/diagrams/scene";
import { translationFor } from "@lightcone/mdx/catalog";
import { describeMoves } from "@lightcone/games/client";
import { beforeAll, describe, expect, test } from "vitest";
import { openPlay } from "../../test/open-play.ts";
import { sceneOf } from "./scene.ts";

const opponent = "lightcone/diagrams/opponent";

beforeAll(() => library.load(["lightcone/simulation", "lightcone/services", opponent]));

const byButton = `moves: { Reboot: [{ crash: "app" }, { restart: "app" }] }, goal: { text: "Lose a note.", moves: 1 }`;
const byMenu = `goal: { text: "Lose a note.", moves: 1, faults: { crash: ["app"] } }`;

/** Ann reads "saved" once `code` has ended, and the store's notes must then satisfy `holds`. */
const sceneWith = (code, { rules = byButton, holds = "notes.length > 0" } = {}) => `
import { simulateServices } from "lightcone/services";
const save = (note) => fetch("http://store/notes", { method: "POST", body: JSON.stringify(note) });
const app = { async "POST /save"() { ${code}; return "saved"; } };
const store = { state: { notes: [] }, "POST /notes": ({ state, body }) => void state.notes.push(body) };
const run = simulateServices({ app, store }, { requests: [{ client: "Ann", operation: "POST /save" }] }).drawn({
  ${rules},
  checks: {
    "a saved note stays": ({ store: { notes } }, [answer], { faults }) => answer.result !== "saved" || ${holds} || "A note is gone.",
  },
});
run;`;

function evaluate(source, question) {
  const ask = question && { shown: 0, question };
  const { error, outputs } = executeChain(
    { chain: [{ id: "notes/test", source }], seed: 1, budget: 60_000, ask },
    { library, realm: globalThis },
  );
  expect(error).toBeNull();
  const { answer, shown } = outputs.at(-1);
  return JSON.parse(JSON.stringify((answer ?? shown).data));
}

const withSolution = (scene, script) =>
  scene.replace("goal: {", `goal: { solution: ${JSON.stringify(script)},`);

const follow = (scene, script) =>
  evaluate(withSolution(scene, script), { kind: "replay", run: 0, turns: null });

const faultsIn = ({ turns }) => turns.flatMap(({ edits }) => edits.map(({ edit }) => edit));

const attack = (scene) =>
  evaluate(scene, { kind: "attack", run: 0, searches: 1, checksDuty: true, prefersSolution: false });

const replay = (scene, turns) =>
  evaluate(scene, { kind: "fork", edits: editsOf(turns).map(({ at, edit }) => ({ at, edit })), without: [] });

const stage = (data, lang = "en") =>
  wordedIn(wordingFor(translationFor(lang)), stagingOf(readExecution(data)));
const captionsOf = ({ steps }) => steps.map(({ words }) => words());

const forgotten = sceneWith("void save(1)");
const firstCall = "“POST /notes: 1” from app to store";
const twoCalls = "void save(1); void save(2)";

const attacks = [
  ["a button", forgotten, [`Reboot, losing ${firstCall} @20.001ms`]],
  ["a menu", sceneWith("void save(1)", { rules: byMenu }), [`Crash app, losing ${firstCall} @20.001ms`]],
  [
    "one call of two",
    sceneWith(twoCalls, { holds: "String(notes) !== '2'" }),
    [`Reboot, losing ${firstCall} @20.001ms`],
  ],
  ["all calls", sceneWith(twoCalls), ["Reboot, losing all calls in flight @20.001ms"]],
  [
    "a call that an earlier move has delayed",
    sceneWith("void save(1); await new Promise((wake) => setTimeout(wake, 50))", {
      rules: `goal: { text: "Lose a note.", moves: 2, faults: { crash: ["app"], delay: ["Call"] } }`,
    }),
    [`Delay ${firstCall} @20.001ms`, `Crash app, losing ${firstCall} @70.001ms`],
  ],
];

describe.each(attacks)("a forgotten await fails by %s", (_, scene, script) => {
  test("and the sandbox replays the play", () => {
    const found = attack(scene);
    expect(found).toMatchObject({ kind: "won", script });
    const { execution } = replay(scene, found.turns);
    expect(stage(execution).execution.appearance.checks[0].failure.says).toBe("A note is gone.");
  });

  test("and its script leads to the same moves", () => {
    const followed = follow(scene, script);
    expect(followed).toMatchObject({ isWon: true, skipped: [] });
    expect(faultsIn(followed)).toEqual(faultsIn(attack(scene)));
  });
});

test.each([
  ["awaits its call", sceneWith("await save(1)")],
  [
    "awaits its calls together",
    sceneWith("await Promise.all([save(1), save(2)])", { holds: "notes.length === 2" }),
  ],
  ["needs only the call that has arrived", sceneWith("await save(1); void save(2)")],
])("code that %s survives", (_, scene) => {
  expect(attack(scene)).toMatchObject({ kind: "survived", isFinished: true });
});

describe("if a page could not replay the loss of all calls", () => {
  const saves = "Promise.all(Array.from({ length: 120 }, (_, note) => save(note)))";
  const holds = "notes.length === 120";

  test("the search of a right answer still finishes", () => {
    expect(attack(sceneWith(`await ${saves}`, { holds }))).toMatchObject({
      kind: "survived",
      isFinished: true,
    });
  });

  test("a forgotten await fails by one of them", () => {
    expect(attack(sceneWith(`void ${saves}`, { holds })).script).toEqual([
      `Reboot, losing ${firstCall.replace("1", "0")} @20.001ms`,
    ]);
  });

  test("no move loses them all", () => {
    const all = "Reboot, losing all calls in flight @20.001ms";
    expect(follow(sceneWith(`void ${saves}`), [all]).skipped).toEqual([all]);
  });
});

test("a crash loses no answer, and no call of another service", () => {
  const rules = byButton.replaceAll('"app"', '"store"');
  const holds = 'faults.every(({ kind }) => kind !== "lose")';
  expect(attack(sceneWith("void save(1)", { rules, holds }))).toMatchObject({
    kind: "survived",
    isFinished: true,
  });
});

test("a crash loses no message of a handler, even one of the type Call", () => {
  const scene = `import { crashStop, effects, simulate, steady } from "lightcone/simulation";
const protocol = {
  name: "caller",
  init: ({ self }) => [false, ...(self === "A" ? [effects().send("B", { type: "Call" })] : [])],
  onMessage: { Call: () => [true] },
  onTimer: {},
};
const model = steady({ latencyMs: 10, loss: 0, failures: crashStop({ f: 1 }) });
simulate(protocol, { nodes: 2, model }).drawn({
  goal: { text: "", moves: 1, faults: { crash: ["A"] } },
  checks: { "B is called": ({ B }) => B },
});`;
  expect(attack(scene)).toMatchObject({ kind: "survived", isFinished: true });
});

describe("a script", () => {
  const lostIn = (scene, script) =>
    faultsIn(follow(scene, script)).flatMap(({ kind, nth }) => (kind === "drop" ? nth : []));

  test("with the reader's crash loses nothing", () => {
    const followed = follow(forgotten, ["Reboot @20.001ms"]);
    expect(followed.isWon).toBe(false);
    expect(faultsIn(followed).map(({ kind }) => kind)).toEqual(["crash", "restart"]);
  });

  test("distinguishes equal calls by a number", () => {
    const scene = sceneWith("void save(1); void save(1)");
    expect(lostIn(scene, [`Reboot, losing ${firstCall} @20.001ms`])).toEqual([1]);
    expect(lostIn(scene, [`Reboot, losing ${firstCall} (number 2) @20.001ms`])).toEqual([2]);
  });

  test("cannot lose a call that has arrived, or one from before an earlier crash", () => {
    const losingAt = (ms) => `Reboot, losing ${firstCall} @${ms}ms`;
    expect(follow(forgotten, [losingAt(30)]).skipped).toEqual([]);
    expect(follow(forgotten, [losingAt(41)]).skipped).toEqual([losingAt(41)]);
    const twice = forgotten.replace("moves: 1", "moves: 2");
    expect(follow(twice, ["Reboot @20.001ms", losingAt(30)]).skipped).toEqual([losingAt(30)]);
  });

  test("with such a move is not a solution, because no reader can make it", () => {
    const scene = withSolution(forgotten, [`Reboot, losing ${firstCall} @20.001ms`]);
    const review = evaluate(scene, { kind: "review", checksDuty: false, share: 0, listsEndings: false });
    const { solved } = [review].flat()[0];
    expect(solved.outcome).toBe("open");
    expect(solved.reason).toContain("is a move of the opponent");
  });
});

describe("the story", () => {
  const failureOf = (scene, lang) => {
    const staging = stage(replay(scene, attack(scene).turns).execution, lang);
    const focused = focusedOn({ event: staging.execution.events.length - 1 }, staging);
    return captionsOf(storyOf(focused, { focus: focused.focus }));
  };

  test.each([
    ["void save(1)", "en", `${firstCall} was lost with the crash.`],
    [twoCalls, "en", `${firstCall} and “POST /notes: 2” from app to store were lost with the crash.`],
    [`${twoCalls}; void save(3)`, "en", "3 calls from app were lost with the crash."],
    ["void save(1)", "de", "„POST /notes: 1“ von app an store geht mit dem Absturz verloren."],
  ])("of a failure of `%s` tells the loss once, directly after the crash (%s)", (code, lang, caption) => {
    const captions = failureOf(sceneWith(code), lang);
    expect(captions.filter((one) => /lost|verloren/.test(one))).toEqual([caption]);
    expect(captions[captions.indexOf(caption) - 1]).toMatch(/app (crashe|stürzt)/);
  });

  test.each([
    ["en", forgotten, `Reboot, losing ${firstCall}, at 20 ms`],
    ["de", forgotten, "Reboot (dabei geht „POST /notes: 1“ von app an store verloren), bei 20 ms"],
    ["es", sceneWith(twoCalls), "Reboot (se pierden todas las llamadas en tránsito), a los 20 ms"],
  ])("names the move in %s", (lang, scene, words) => {
    const { script, turns } = attack(scene);
    const [move] = describeMoves(script, stage(evaluate(scene), lang), turns);
    expect(move.replaceAll(/\s/g, " ")).toBe(words);
  });
});

test("the page plays the attack as one move, and Inspect has the loss", async () => {
  const page = await openPlay("checked");
  page.session.edit("checked", forgotten);
  page.session.run("checked");
  await page.settle();
  void page.player.search("attack");
  await page.settle();
  expect(page.verdict()).toBe("The opponent wins.");
  expect(captionsOf(sceneOf(page.play()).panels[0].story)).toContain(`${firstCall} was lost with the crash.`);
  const { changes } = page.play();
  expect(changes.fork.execution.faults[0].words).toBe("Call from app to store is lost with the crash");
  expect(faultCode(changes.edits, changes.fork.weakening).imports).toContain("drop");

  const saved = resumed(sceneOf(page.play()).positions[0].original, changes, changes.fork);
  expect(saved.turns.map(({ now }) => now)).toEqual(changes.turns.map(({ now }) => now));
  expect(outcomeOf(saved)).toBe("won");
});
