import type { Execution } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { changeOf, fieldsIn } from "../debug/fields.ts";
import { viewAt } from "../state/view-at.ts";
import { describeEvent } from "./event-details.ts";
import { sentence } from "./sentence.ts";
import { shownState } from "./shown-facts.ts";
import { table } from "./table.ts";
import { fieldsAround } from "./world.ts";

/** Ann calls the shop twice and the bank once, and then gives up. */
const execution = {
  nodes: ["Ann"],
  clients: 0,
  states: [
    { waitsFor: [], resumedAt: null },
    { waitsFor: ["shop", "bank", "shop"], resumedAt: "line 3 of answer", screen: "waiting" },
    { waitsFor: [], resumedAt: "line 4 of answer", screen: "no answer" },
  ],
  events: [
    { kind: "start", at: 0, node: 0, before: null, after: 0 },
    { kind: "timer", at: 10, node: 0, before: 0, after: 1, timer: "timeout line 2", setBy: 0 },
    { kind: "timer", at: 20, node: 0, before: 1, after: 2, timer: "timeout line 3", setBy: 1 },
  ],
  timers: [],
  envelopes: [],
  messages: [],
  violations: [],
} as unknown as Execution;

test("the changes of a service say in words whom it waits for", () => {
  expect([1, 2].map((event) => describeEvent(execution, event).changes)).toEqual([
    ['screen is now "waiting"', "now waits for shop (2 calls) and bank"],
    ['screen from "waiting" to "no answer"', "no longer waits for shop (2 calls) and bank"],
  ]);
  expect(table(execution).rows[2]!.cells.at(-1)).toContain("waits for: shop (2 calls) and bank → nobody");
});

test("a service without facts has no first state to read aloud", () => {
  expect(sentence(execution, 0)).not.toContain("state");
});

test("no text names the simulator's fields", () => {
  const texts = execution.states.map((state, event) => [
    sentence(execution, event),
    fieldsAround(execution, event),
    viewAt(execution, event),
    shownState(state),
    fieldsIn(state).map(({ name }) => name),
  ]);
  const all = JSON.stringify([texts, table(execution)]);
  expect(all).toContain("no answer");
  expect(all).not.toMatch(/waitsFor|resumedAt|of answer/);
});

test("a reader can find the changes of whom a service waits for", () => {
  const { path } = fieldsIn(execution.states[0]).find(({ name }) => name === "waits for")!;
  expect(changeOf(execution, { node: 0, path }, 0, 1)).toBe(1);
});

test("another protocol may use these names", () => {
  expect(shownState({ waitsFor: ["B"] })).toEqual({ waitsFor: ["B"] });
});
