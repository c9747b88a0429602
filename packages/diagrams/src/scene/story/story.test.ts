import { drop, executionOf, guided, scripted, simulate } from "@lightcone/simulation";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { executions } from "../../../test/arbitrary.ts";
import { captionsOf, eager, model } from "../../../test/scenes.ts";
import { renderHtml } from "../../markup/render-html.ts";
import {
  focusedOn,
  momentAt,
  momentWords,
  panelAt,
  playedFor,
  secondsBetween,
  sharedStory,
  stagingOf,
  stillScene,
  storyOf,
} from "../../scene.ts";

const workload = scripted([
  { client: "Ann", atMs: 5, at: "A", operation: { f: "write", value: 7 } },
  { client: "Bob", atMs: 50, at: "B", operation: { f: "read" } },
]);
const runWith = (faults = [], protocol = eager) => simulate(protocol, { nodes: 3, model, workload, faults });
const staged = (run) => stagingOf(executionOf(run));

test("a run without captions tells what changes, without the simulator's machinery, and opens at its end", () => {
  const story = storyOf(staged(runWith()));
  expect(captionsOf(story)).toEqual([
    "The run begins with A, B and C.",
    "Ann asked A: write 7.",
    "A got “write 7” from Ann, and sent an answer to Ann and “Copy” to B and C.",
    "B and C got “Copy” from A.",
    "A answered Ann's “write 7”: done.",
    "Bob asked B: read.",
    "B got “read” from Bob, and sent an answer to Bob.",
    "B answered Bob's “read”: 7.",
  ]);
  expect(story.opening).toBe(7);
  expect(story.steps[3].changes()).toBe("Now: value 7.");
});

test("a guided run rests at its violation, and no earlier step gives that away", () => {
  const protocol = { ...eager, always: { "C stays empty": (nodes) => nodes[2].state === null } };
  const run = guided(runWith([], protocol), [
    { text: "A has it.", when: ({ node, state }) => node === "A" && state === 7 },
    { text: "Never.", when: () => false },
    { text: "Bob asks.", when: ({ from }) => from === "Bob" },
  ]);
  const staging = staged(run);
  const story = storyOf(staging, { title: "A write" });
  expect(captionsOf(story)).toEqual(["A write.", "A has it.", "Bob asks. Violated: “C stays empty”."]);
  expect(story).toMatchObject({ opening: 0, decisive: 2 });
  expect(momentWords(staging, momentAt(staging, story.steps[1], { since: null, subject: null }))).toMatch(
    /^A: value: 7. B: value: –. C: value: –\./,
  );
});

test("a run that ends with an exception says where the code failed", () => {
  const protocol = { ...eager, onRequest: () => JSON.parse("{") };
  const run = simulate(protocol, { nodes: 3, model, workload, onException: "stop" });
  expect(captionsOf(storyOf(staged(run), { title: "The end" })).at(-1)).toBe(
    "The end. The code failed at A.",
  );
});

test("a narrator's captions are kept along with those of faults", () => {
  const narrate = ({ kind, message, node }) =>
    kind === "start" ? "All are empty." : message?.type === "Copy" && `${node} has a copy.`;
  expect(captionsOf(storyOf(staged(runWith([drop("A", "B", { nth: 1 })]).drawn({ narrate }))))).toEqual([
    "All are empty.",
    "“Copy” from A to B was lost.",
    "C has a copy.",
  ]);
});

test("the story of a failure ends at it, and includes the loss that caused it", () => {
  const execution = executionOf(runWith([drop("A", "B", { nth: 1 })]));
  const staging = focusedOn({ event: execution.events.length - 1 }, stagingOf(execution));
  const captions = captionsOf(storyOf(staging, { focus: staging.focus }));
  expect(captions).toContain("“Copy” from A to B was lost.");
  expect(captions.at(-1)).toBe("B answered Bob's “read”: nothing.");
});

test("compared runs share a clock", () => {
  const stagings = [runWith(), runWith([drop("A", "B", { nth: 1 })])].map(staged);
  const panels = stagings.map((staging, place) => ({
    name: ["Whole", "Lossy"][place],
    staging,
    story: storyOf(staging),
  }));
  const story = sharedStory(panels, null);
  const step = captionsOf(story).indexOf("Lossy: “Copy” from A to B was lost.");
  const times = stagings.map(
    (staging, panel) => panelAt(story, { step, micros: 20_000 }, staging, panel).now.micros,
  );
  expect(times).toEqual([20_000, 20_000]);
  expect(story.steps[step].micros).toBe(20_000);
});

test("a printed game states its task once, before its steps", () => {
  const printed = renderHtml(
    stillScene(executionOf(runWith().drawn({ goal: { text: "Stop B.", atEnd: () => false } }))),
  );
  expect(printed).toContain('<li><b class="lc-sc-task">Your task: Stop B. </b>');
  expect(printed.split("Stop B.")).toHaveLength(2);
});

test("a still scene has no script, and a reader's text stays text", () => {
  const evil = "<script>alert(1)</script>";
  const page = renderHtml(
    stillScene(
      executionOf(
        runWith().drawn({ label: () => evil, narrate: () => evil, view: () => ({ [evil]: evil }) }),
      ),
    ),
  );
  expect(page).toContain("&lt;script&gt;");
  expect(page).not.toContain("<script");
});

test("every run has a story in the order of time, which plays in the time that was planned", () =>
  fc.assert(
    fc.property(executions(), (execution) => {
      const { layout } = stagingOf(execution);
      const story = storyOf(stagingOf(execution));
      const times = story.steps.map(({ micros }) => micros);
      expect(times).toEqual([...times].sort((a, b) => a - b));
      expect(captionsOf(story).filter((text) => !/^\S.*[.”]$/.test(text))).toEqual([]);
      const seconds = secondsBetween([layout], times[0], times.at(-1));
      expect(playedFor([layout], times[0], seconds + 0.001, times.at(-1))).toBe(times.at(-1));
      if (seconds > 0)
        expect(playedFor([layout], times[0], seconds / 2, times.at(-1))).toBeLessThan(times.at(-1));
    }),
    { numRuns: 30 },
  ));

const wordsAt = (shared, staging, step, panel = 0) => {
  const { now, emphasis } = panelAt(shared, { step, micros: shared.steps[step].micros }, staging, panel);
  return momentWords(staging, momentAt(staging, now, emphasis));
};
const panelOf = (name, run) => ({ name, staging: staged(run), story: storyOf(staged(run)) });
const copied = (node) => ({
  text: `${node} has it.`,
  when: (event) => event.node === node && event.state === 7,
});

test("a step includes what happens at the same time, but never the event of the next step", () => {
  const alone = panelOf(
    "",
    guided(runWith(), [copied("B"), { text: "Bob asks.", when: ({ from }) => from === "Bob" }]),
  );
  expect(wordsAt(sharedStory([alone], null), alone.staging, 1)).toContain("C: value: 7");
  const inTurn = panelOf("", guided(runWith(), [copied("B"), copied("C")]));
  expect(wordsAt(sharedStory([inTurn], null), inTurn.staging, 1)).toContain("C: value: –");
});

test("of runs side by side, none shows an event before its caption", () => {
  const panels = ["One", "Two"].map((name) => panelOf(name, guided(runWith(), [copied("B")])));
  const shared = sharedStory(panels, null);
  expect(captionsOf(shared).slice(1)).toEqual(["One: B has it.", "Two: B has it."]);
  expect(wordsAt(shared, panels[1].staging, 1, 1)).toContain("B: value: –");
  expect(wordsAt(shared, panels[1].staging, 2, 1)).toContain("B: value: 7");
});

test("of runs side by side, none repeats its caption after that of another", () => {
  const narrate = ({ node, message }) => node === "B" && message?.type === "Copy" && "B has it.";
  const goal = { text: "Stop B.", atEnd: () => false };
  const panels = ["One", "Two"].map((name) => panelOf(name, runWith().drawn({ narrate, goal })));
  const shared = sharedStory(panels, null);
  expect(captionsOf(shared).slice(1)).toEqual(["One: B has it.", "Two: B has it.", "Two: B has it. Stop B."]);
  expect(shared.steps.at(-1).micros).toBe(panels[0].story.steps.at(-1).micros);
});

test("a message that is lost at the very end is drawn as lost", () => {
  const greeting = {
    ...eager,
    init: ({ self }) =>
      self === "A" ? [1, { type: "send", to: "B", message: { type: "Copy", value: 1 } }] : [null],
    onMessage: { Copy: (_, message, { from }) => [1, { type: "send", to: from, message }] },
  };
  const panel = panelOf("", simulate(greeting, { nodes: 2, model, faults: [drop("B", "A", { nth: 1 })] }));
  const shared = sharedStory([panel], null);
  expect(wordsAt(shared, panel.staging, shared.steps.length - 1)).toContain("Copy from B to A is lost");
});

test.each([
  ["generated captions", {}],
  ["a space-time diagram", { as: "space-time" }],
  ["a narrator", { narrate: ({ from }) => from && `From ${from}.` }],
])("stateAtMs: 0 hides the ending of a story with %s, also beside another run", (_, options) => {
  const atOnce = scripted([{ client: "Ann", atMs: 0, at: "A", operation: { f: "write", value: 7 } }]);
  const run = simulate(eager, { nodes: 3, model, workload: atOnce });
  const shown = panelOf("Shown", run.drawn(options));
  const hidden = panelOf("Hidden", run.drawn({ ...options, stateAtMs: 0 }));
  expect(shown.story.decisive).toBeGreaterThan(0);
  expect(hidden.story.decisive).toBe(0);
  expect(sharedStory([shown, hidden], null).decisive).toBe(0);
  expect(captionsOf(hidden.story)).toEqual(captionsOf(shown.story));
});

test("a story without captions never rests at the bare news that its run ends", () => {
  const idle = {
    ...eager,
    init: () => [null, { type: "setTimer", timer: "idle", delay: { afterMs: 500 }, key: "" }],
    onTimer: { idle: (state) => [state] },
  };
  const run = runWith([], idle);
  const restingIn = (...runs) => {
    const story = sharedStory(
      runs.map((one, place) => panelOf(`Run ${place}`, one)),
      null,
    );
    expect(captionsOf(story).at(-1)).toMatch(/The run ends here\.$/);
    return captionsOf(story)[story.decisive];
  };
  expect(restingIn(run)).toBe("B answered Bob's “read”: 7.");
  expect(restingIn(run, run)).toBe("Run 1: B answered Bob's “read”: 7.");
  expect(restingIn(run.drawn({ as: "space-time" }))).toBe("B answered Bob's “read”: 7. The run ends here.");
});
