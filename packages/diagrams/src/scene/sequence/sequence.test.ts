import {
  asynchronous,
  clog,
  constant,
  crash,
  crashRecovery,
  defineProtocol,
  delay,
  drop,
  effects,
  executionOf,
  links,
  partiallySynchronous,
  partition,
  pause,
  restart,
  scripted,
  simulate,
  steady,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, test } from "vitest";
import { eager } from "../../../test/scenes.ts";
import {
  floorOf,
  focusedOn,
  futureAt,
  momentAt,
  momentWords,
  sharedStory,
  sizeOf,
  stagingOf,
  storyOf,
} from "../../scene.ts";
import { textsIn } from "../floor/marks.ts";
import { sequenceOf } from "./diagram.ts";
import { causesOnly } from "./excerpt.ts";
import { rowsOf } from "./rows.ts";

const { send, setTimer } = effects();
const model = systemModel({
  timing: asynchronous(),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
  failures: crashRecovery({ f: 1 }),
});

/** A asks B for one page after the other, and asks again if an answer takes 100 ms. */
function paging(pages, { faults = [], page = "x", untilMs = 1e9, network = model, ...picture } = {}) {
  const ask = (number) => [send("B", { type: "Get", number }), setTimer("timeout", { afterMs: 100 })];
  const protocol = defineProtocol({
    name: "paging",
    init: ({ self }) => (self === "A" ? [0, ...ask(1)] : [0]),
    onMessage: {
      Get: (served, { number }) => [served + 1, send("A", { type: "Page", number, page })],
      Page: (_, { number }) => [number, ...(number < pages ? ask(number + 1) : [])],
    },
    onTimer: { timeout: (got) => [got, ...(got < pages ? ask(got + 1) : [])] },
    view: (count, { self }) => (self === "B" ? { served: count > pages ? `✗ ${count}` : count } : {}),
    label: ({ type, number }) => `${type} ${number}`,
  });
  const run = simulate(protocol, { nodes: 2, model: network, faults, until: { timeMs: untilMs } });
  return stagingOf(executionOf(run.drawn({ as: "sequence", ...picture })));
}

function writing(options = {}, nodes = 4) {
  const workload = scripted([{ client: "Ann", atMs: 0, at: "A", operation: { f: "write", value: 7 } }]);
  return stagingOf(executionOf(simulate(eager, { nodes, model, workload }).drawn(options)));
}

function drawn(staging, { width = 820, step = -1, future = "shown" } = {}) {
  const floor = floorOf(staging, sizeOf([staging], width));
  const moment = momentAt(staging, storyOf(staging).steps.at(step), { since: null, subject: null }, future);
  const drawing = floor.back(moment);
  const texts = textsIn(drawing).map(({ text }) => text);
  return { drawing, texts, words: floor.words?.(moment), targets: floor.front(moment).targets };
}

const game = { goal: { text: "Win.", atEnd: () => false } };
const arrowsIn = (staging) => sequenceOf(staging, 820, 780).arrows;
const isSequence = (staging, width = 820) => sizeOf([staging], width).isSequence === true;
const failureOf = (staging) => focusedOn({ event: staging.execution.events.length - 1 }, staging);

describe("the global stabilization time", () => {
  const settlingAt = (gstMs) => {
    const timing = partiallySynchronous({ gstMs, deltaMs: 50 });
    return paging(12, { network: steady({ latencyMs: 10, timing }), untilMs: 300 });
  };

  test("is a line between the earlier and the later messages, even amid repetitions", () => {
    const staging = settlingAt(125);
    const { rows } = sequenceOf(staging, 820, 780);
    const { y } = rows.find(({ row }) => row.kind === "gst");
    expect(rows.filter((placed) => placed.y < y)).toEqual(rows.filter(({ row }) => row.micros < 125_000));
    expect(rows.filter((placed) => placed.y > y)).toEqual(rows.filter(({ row }) => row.micros > 125_000));
    expect(drawn(staging).texts).toContain("GST");
    expect(drawn(staging).words).toContain("GST.");
  });

  test.each([0, 5_000])("is not drawn at %i ms, outside of the run", (gstMs) => {
    expect(drawn(settlingAt(gstMs)).texts).not.toContain("GST");
  });
});

describe("the choice of the view", () => {
  test("a protocol gets a sequence diagram if its author asks, or in a failed check", () => {
    expect(isSequence(writing())).toBe(false);
    expect(isSequence(writing({ as: "sequence" }))).toBe(true);
    expect(isSequence(failureOf(writing()))).toBe(true);
  });

  test.each([
    ["cards", { as: "cards" }],
    ["a space-time diagram", { mustLabel: ["Copy"] }],
    ["long logs", { view: (value) => ({ log: { entries: [1, 2, 3, 4, value] } }) }],
    [
      "logs with several terms",
      { view: (value) => ({ log: { entries: [1, 2].map((term) => ({ text: `${value}`, term })) } }) },
    ],
  ])("a failed check keeps %s", (_, options) => {
    expect(isSequence(failureOf(writing(options)))).toBe(false);
  });

  test("a check that fails early shows the messages in place of short logs", () => {
    const staging = writing({ view: (value) => ({ log: { entries: [value] } }) });
    expect([staging, failureOf(staging)].map((each) => isSequence(each))).toEqual([false, true]);
  });

  test("too many actors for a phone get cards there, and the sequence diagram on a desktop", () => {
    const staging = writing({ as: "sequence" }, 6);
    expect([326, 820].map((width) => isSequence(staging, width))).toEqual([false, true]);
  });

  test("a changed run makes the diagram higher, and gets cards if it is far too high", () => {
    const sizeAfter = (pages) => sizeOf([paging(2, game)], 820, false, [paging(pages, game)]);
    expect(sizeAfter(1).height).toBe(sizeAfter(2).height);
    expect(sizeAfter(5).height).toBeGreaterThan(sizeAfter(2).height);
    expect(sizeAfter(40).isSequence).toBeUndefined();
  });

  test("a slide shrinks the diagram to its height", () => {
    const { height, magnification, isSequence } = sizeOf(
      [paging(3, { faults: [drop("B", "A", { nth: 1 })] })],
      724,
      true,
    );
    expect([isSequence, height <= 290, magnification < 1]).toEqual([true, true, true]);
  });

  test("a slide keeps the diagram of a run that a move has made far too high for the page", () => {
    const { isSequence, height, visibleHeight } = sizeOf([paging(2, game)], 724, true, [paging(25, game)]);
    expect([isSequence, visibleHeight]).toEqual([true, 290]);
    expect(height).toBeGreaterThan(910);
  });

  test.each([1, 2])("%i runs on a slide scroll rather than get text that is too small", (runs) => {
    const stagings = [1, 2, 3, 4, 5, 6].map((pages) => Array(runs).fill(paging(pages, game)));
    const sizes = stagings.map((each) => sizeOf(each, 724, true));
    expect(stagings.every((each) => sizeOf(each, 820).isSequence)).toBe(true);
    expect(sizes.every((size) => size.isSequence)).toBe(true);
    expect([sizes[0], sizes.at(-1)].map((size) => size.height > size.visibleHeight)).toEqual([false, true]);
    expect(Math.min(...sizes.map(({ magnification }) => magnification))).toBeGreaterThanOrEqual(0.8);
  });
});

describe("arrows", () => {
  test.each([1, 0.8])("the ring of an arrow surrounds its label at magnification %d", (magnification) => {
    const late = paging(1, { faults: [delay("A", "B", { nth: 1, forMs: 300 })] });
    const size = { ...sizeOf([late], 300), width: 300 * magnification, magnification };
    const moment = momentAt(late, storyOf(late).steps.at(-1), { since: null, subject: null }, "shown");
    const { targets } = floorOf(late, size).front(moment);
    const { box, ring } = targets.find(({ trail }) => trail?.length);
    const { rows } = sequenceOf(late, 300, Math.round(size.height / magnification));
    const label = rows.find(({ row }) => row.kind === "departure").text.box;
    expect(ring.height).toBeGreaterThan(box.height);
    expect(ring.y).toBeLessThan(magnification * label.y);
    expect(ring.x + ring.width).toBeGreaterThan(magnification * (label.x + label.width));
  });

  test("a message is level unless another overtakes it, and a slow one says how long it takes", () => {
    expect(arrowsIn(paging(2)).map(({ from, to }) => to.y - from.y)).toEqual([0, 0, 0, 0]);
    const late = paging(1, { faults: [delay("A", "B", { nth: 1, forMs: 300 })] });
    expect(arrowsIn(late).map(({ from, to }) => to.y > from.y)).toEqual([true, false, false, false]);
    expect(drawn(late).texts).toEqual(
      expect.arrayContaining(["Get 1 (delayed, takes 300 ms)", "✗ served 2"]),
    );
  });

  test.each([
    ["arrives", 1e9, "Get 1 (delayed, takes 12 ms)", "is on its way (delayed, takes 12 ms)."],
    ["is still on its way", 11, "Get 1 (delayed, on its way)", "is on its way (delayed)."],
  ])("a slightly delayed message that %s slants, and says so", (_, untilMs, label, sentence) => {
    const staging = paging(1, { faults: [delay("A", "B", { nth: 1, forMs: 12 })], untilMs });
    const [{ from, to }] = arrowsIn(staging);
    expect(to.y - from.y).toBeGreaterThanOrEqual(20);
    expect(drawn(staging).texts).toContain(label);
    expect(drawn(staging).words).toContain(`“Get 1” from A to B ${sentence}`);
  });

  test.each([
    ["a clog", clog("B", "A", { atMs: 5, forMs: 50 })],
    ["a partition", partition({ groups: [["A"], ["B"]] }, { atMs: 5, forMs: 50 })],
  ])("a message that %s holds back is delayed", (_, fault) => {
    const network = systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 10 }) }) });
    const staging = paging(1, { faults: [fault], network });
    const [, { from, to }] = arrowsIn(staging);
    expect(to.y - from.y).toBeGreaterThanOrEqual(20);
    expect(drawn(staging).texts).toEqual(expect.arrayContaining(["Get 1", "Page 1 (delayed, takes 55 ms)"]));
  });

  test("a message that a script hurries is not delayed", () => {
    const staging = paging(1, { faults: [delay("A", "B", { nth: 1, forMs: 2 })] });
    expect(drawn(staging).texts).toContain("Get 1");
  });

  test("cards also say that a message is delayed", () => {
    const staging = paging(1, { faults: [delay("A", "B", { nth: 1, forMs: 50 })], as: "cards" });
    const moment = momentAt(staging, { event: 1, micros: 20_000 }, { since: null, subject: null });
    const { marks } = floorOf(staging, sizeOf([staging], 820)).front(moment);
    expect(textsIn(marks).map(({ text }) => text)).toEqual([expect.stringContaining("Get 1 (delayed)")]);
    expect(momentWords(staging, moment)).toContain("Get 1 from A to B is on its way (delayed).");
  });

  test("the copies of a broadcast share one label", () => {
    const staging = writing({ as: "sequence" });
    expect(arrowsIn(staging).filter(({ arrow }) => arrow.label === "Copy(7)")).toHaveLength(3);
    expect(drawn(staging).texts.filter((text) => text === "Copy(7)")).toHaveLength(1);
  });

  test("a large message is thick", () => {
    const weights = arrowsIn(paging(1, { page: "x".repeat(60_000) })).map(({ arrow }) => arrow.weight);
    expect(weights).toEqual([0, 3]);
  });

  test("clients of the same server are on the same side", () => {
    const operation = { f: "read" };
    const workload = scripted(["Ann", "Bob"].map((client) => ({ client, atMs: 0, at: "A", operation })));
    const staging = stagingOf(executionOf(simulate(eager, { nodes: 3, model, workload })));
    const { columns } = sequenceOf(staging, 820, 780);
    expect(columns.all.map(({ name }) => name[0])).toEqual(["Ann", "Bob", "A", "B", "C"]);
  });
});

describe("the words for a screen reader tell the whole run", () => {
  const told = (options) => drawn(paging(1, options)).words.replace("Sequence diagram of A and B. ", "");

  test("with a loss and a timeout", () => {
    expect(told({ faults: [drop("B", "A", { nth: 1 })] })).toBe(
      "“Get 1” from A to B. B: served 1. “Page 1” from B to A is lost. A: timeout after 100 ms. " +
        "“Get 1” from A to B. B: served 2, which is wrong. “Page 1” from B to A.",
    );
  });

  test.each([
    [
      "a crash",
      { faults: [crash("B", { atMs: 5 })], untilMs: 50 },
      "B: crashed. “Get 1” from A to B is lost.",
    ],
    [
      "the state after a restart",
      { faults: [crash("B", { atMs: 30 }), restart("B", { atMs: 40 })], view: () => ({ disk: "intact" }) },
      "B: restarted. B: disk intact.",
    ],
    ["a pause", { faults: [pause("B", { atMs: 5, forMs: 50 })] }, "B: paused for 50 ms."],
    ["a pending message", { untilMs: 15 }, "“Page 1” from B to A is on its way."],
    [
      "a partition",
      { faults: [partition({ groups: [["A"], ["B"]] }, { atMs: 5, forMs: 50 })] },
      "A cannot reach B.",
    ],
  ])("with %s", (_, options, sentence) => {
    expect(told(options)).toContain(sentence);
  });
});

describe("a failed check", () => {
  test("separates the names of fields from their values", () => {
    expect(drawn(failureOf(paging(1))).texts).toContain("served: 1");
  });

  test("says where it fails, unless something else is red", () => {
    const line = "✗ The check fails here.";
    expect(drawn(failureOf(paging(1))).texts).toContain(line);
    expect(drawn(failureOf(paging(1, { view: (count) => ({ count: `✗ ${count}` }) }))).texts).not.toContain(
      line,
    );
    expect(drawn(paging(1)).texts).not.toContain(line);
  });

  test("lists what was already true before what has changed", () => {
    const staging = paging(1, { view: (count) => ({ count, color: "red" }) });
    const event = staging.execution.events.findIndex(({ kind }) => kind === "message");
    expect(drawn(focusedOn({ event, isChosen: true }, staging)).texts).toContain("✗ color: red · count: 1");
  });

  describe("at an event that changes no state", () => {
    const view = (count, { self }) => (self === "B" ? { open: count > 0 } : { open: "yes" });
    function failingAt(envelope) {
      const staging = paging(2, { view });
      const event = staging.execution.envelopes[envelope].deliveredBy;
      return drawn(focusedOn({ event, isChosen: true }, staging));
    }
    const crossed = ({ texts }) => texts.filter((text) => text.startsWith("✗"));

    test("marks the message that the event sends, and not the node's latest box", () => {
      expect(crossed(failingAt(2))).toEqual(["✗ Page 2 (on its way)"]);
      expect(failingAt(2).words).toMatch(/“Page 2” from B to A is on its way. The check fails here.$/);
    });

    test("leaves an earlier harm where it happened", () => {
      const staging = paging(3, {
        view: (count, { self }) => (self === "B" && count > 0 ? { lamp: "✗ sold" } : {}),
      });
      const event = staging.execution.envelopes[4].deliveredBy;
      expect(crossed(drawn(focusedOn({ event, isChosen: true }, staging)))).toEqual(["✗ lamp: sold"]);
    });

    test("marks the event itself if it sends nothing", () => {
      expect(crossed(failingAt(3))).toEqual(["✗ The check fails here."]);
    });
  });

  test("ends with the present state of a marked node, also if its changes are left out", () => {
    const staging = failureOf(paging(3, { view: (count) => ({ count: `✗ ${count}` }) }));
    const { beats } = causesOnly(staging, { messages: new Set(), steps: [staging.focus.event] });
    expect(beats.at(-1).states.map(({ facts }) => facts[0].text)).toEqual(["count: 3", "count: 3"]);
  });

  test("draws no change of a state without the message that caused it", () => {
    const staging = failureOf(paging(3, { view: (count) => ({ count }) }));
    const { envelopes } = staging.execution;
    const excerpt = causesOnly(staging, { messages: new Set([3]), steps: [staging.focus.event] });
    const boxes = rowsOf(staging, excerpt).filter(({ kind, tone }) => kind === "state" && tone === "news");
    const causes = excerpt.beats.flatMap(({ arrival }) => envelopes[arrival]?.deliveredBy ?? []);
    expect(excerpt.omitted).toBeGreaterThan(0);
    expect(boxes.map(({ event }) => event)).toEqual(causes);
  });

  test("marks the node that did wrong, also for a screen reader", () => {
    const whole = paging(1);
    const staging = focusedOn({ event: whole.execution.events.length - 1, culprit: "B" }, whole);
    const floor = floorOf(staging, { width: 576, height: 400, magnification: 1, isSequence: true }, "cards");
    const moment = momentAt(staging, { event: 0, micros: 0 }, { since: null, subject: null }, "shown");
    expect(JSON.stringify(floor.back(moment)).match(/lc-sq-culprit/g)).toHaveLength(1);
    expect(floor.words(moment)).toContain("The mistake is at B.");
  });

  test("keeps the request of each answer that it draws", () => {
    const staging = failureOf(writing());
    const { envelopes, messages } = staging.execution;
    const placeOf = (type) => envelopes.findIndex(({ message }) => messages[message].type === type);
    // Another event than the arrival of the request sends the reply.
    const later = envelopes.with(placeOf("Reply"), { ...envelopes[placeOf("Reply")], sentBy: 0 });
    const changed = { ...staging, execution: { ...staging.execution, envelopes: later } };
    const { beats } = causesOnly(changed, { messages: new Set([placeOf("Reply")]), steps: [] });
    expect(beats.map(({ arrival }) => arrival)).toContain(placeOf("Request"));
  });

  test("says so if no message is sent", () => {
    const silent = stagingOf(executionOf(simulate(eager, { nodes: 2, model })));
    const note = "No message is sent in this run.";
    expect(drawn(failureOf(silent)).texts).toContain(note);
    expect(drawn(failureOf(writing({ as: "cards" }))).texts).not.toContain(note);
  });
});

test("a partition is a wall only if no message gets through it", () => {
  const faults = [partition({ groups: [["A"], ["B"]] }, { atMs: 5, forMs: 50 })];
  const holding = systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 10 }) }) });
  expect(drawn(paging(1, { faults })).texts).toContain("partition");
  expect(drawn(paging(1, { faults, network: holding })).texts).toContain("A cannot reach B.");
});

describe("repetition", () => {
  test.each([4, 900])("of %i calls, the first and the last remain", (pages) => {
    const { texts } = drawn(paging(pages));
    expect(texts.filter((text) => /^Get|more/.test(text))).toEqual([
      "Get 1",
      `⋮ ${pages - 2} more calls like this`,
      `Get ${pages}`,
    ]);
  });

  test("a run that is too long to be stored whole gets cards", () => {
    expect(isSequence(paging(5_000))).toBe(false);
  });

  test("a fault is never folded", () => {
    const staging = paging(20, { faults: [drop("A", "B", { nth: 10 })] });
    expect(drawn(staging).words).toContain("“Get 10” from A to B is lost.");
    expect(drawn(staging).texts.filter((text) => text.includes("more"))).toHaveLength(2);
  });

  test("a harm that passes is never folded", () => {
    const view = (count, { self }) => (self === "B" ? { load: count === 10 ? "✗ 10" : count } : {});
    expect(drawn(paging(20, { view })).texts).toContain("✗ load 10");
  });

  test("every message of a game has a target of its own, also before it is sent", () => {
    const staging = paging(6, { goal: { text: "Win.", atEnd: () => false } });
    const { targets } = drawn(staging, { step: 0, width: 326 });
    const messages = targets.filter(({ thing }) => thing.kind === "message");
    expect(messages.map(({ thing }) => thing.envelope)).toEqual([...staging.execution.envelopes.keys()]);
    for (const [place, { box }] of messages.slice(1).entries())
      expect(box.y - messages[place].box.y).toBeGreaterThanOrEqual(24);
  });
});

describe("the future", () => {
  function futures(staging, isResting, isOnSlide) {
    const story = sharedStory([{ name: "", staging, story: storyOf(staging) }], null);
    return [0, 1, story.steps.length - 1].map((step) =>
      futureAt(story, { step, isResting }, staging, isOnSlide),
    );
  }

  test("is shown at rest, dimmed by stepping, and hidden on a slide or by an earlier decisive moment", () => {
    expect(futures(paging(2), true)).toEqual(["dimmed", "shown", "shown"]);
    expect(futures(paging(2), false)).toEqual(["dimmed", "dimmed", "shown"]);
    expect(futures(paging(2), false, true)).toEqual(["hidden", "hidden", "shown"]);
    expect(futures(paging(2, { stateAtMs: 0 }), true)).toEqual(["hidden", "hidden", "shown"]);
    expect(futures(paging(2, { goal: { text: "Win.", atEnd: () => false } }), true)[0]).toBe("shown");
  });

  test("a dimmed future is drawn but not told, and a hidden one is neither", () => {
    const dimmed = drawn(paging(2), { step: 0, future: "dimmed" });
    const faint = dimmed.drawing.children.filter(({ attributes }) => attributes.class === "lc-sq-future");
    expect(faint.flatMap(textsIn).map(({ text }) => text)).toEqual(
      expect.arrayContaining(["Page 2", "served 2"]),
    );
    expect(dimmed.words).not.toContain("Page 2");
    const hidden = drawn(paging(2), { step: 0, future: "hidden" });
    expect(hidden.texts).toEqual(["A", "B", "Get 1", "10 ms"]);
    expect(hidden.targets.filter(({ thing }) => thing.kind === "message")).toHaveLength(1);
  });
});
