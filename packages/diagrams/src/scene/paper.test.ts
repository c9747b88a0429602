import { executionOf, scripted, simulate } from "@lightcone/simulation";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { executions } from "../../test/arbitrary.ts";
import { eager, model } from "../../test/scenes.ts";
import { renderHtml } from "../markup/render-html.ts";
import { paperScene, sharedStory, stagingOf, storyOf } from "../scene.ts";

function printed(execution) {
  const staging = stagingOf(execution);
  const panels = [{ name: "", staging, story: storyOf(staging) }];
  return paperScene(panels, sharedStory(panels, null))
    .map((part) => renderHtml(part))
    .join("");
}

function writes(count, nodes) {
  const write = (_, n) => ({ client: "Ann", atMs: 5 + 50 * n, at: "A", operation: { f: "write", value: n } });
  const workload = scripted(Array.from({ length: count }, write));
  return executionOf(simulate(eager, { nodes, model, workload }));
}

const numbersIn = (html) =>
  [...html.matchAll(/lc-sc-numbered.*?<text[^>]*>(\d+)/g)].map(([, n]) => Number(n));

test("paper has the messages, and a number in the diagram for each caption", () => {
  const html = printed(writes(1, 3));
  expect(html).toMatch(/lc-message-label[^>]*>Copy\(0\)</);
  expect(numbersIn(html)).toEqual([1, 2, 3, 4, 5]);
  expect(html.match(/<li>/g)).toHaveLength(5);
  expect(html).not.toContain("leaves out");
});

test("a long run with many nodes shows an excerpt, and counts the messages that it leaves out", () => {
  const html = printed(writes(20, 24));
  expect(html).toMatch(/leaves out \d+ messages/);
  expect(new Set(html.match(/(?<=class="lc-name"[^>]*>)\w+/g)).size).toBe(16);
  expect(numbersIn(html)[0]).toBe(Number(/<ol[^>]*start="(\d+)"/.exec(html)[1]));
  expect(numbersIn(html)[0]).toBeGreaterThan(1);
});

test("a scene without messages shows its state", () => {
  expect(printed(writes(0, 3))).toMatch(/lc-sc-wide/);
});

test("every run can be printed", async () => {
  await fc.assert(
    fc.property(executions(), (execution) => {
      fc.pre(execution.events.length > 0);
      expect(printed(execution)).not.toMatch(/NaN|Infinity/);
    }),
  );
});
