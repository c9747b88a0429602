import { expect, test } from "vitest";
import { execution } from "../../test/story.ts";
import { sharedViewSentence } from "../fork/shared-view.ts";
import { standaloneSvg } from "../svg/standalone-svg.ts";

const service = { waitsFor: [], resumedAt: "line 9 of checks" };

const runWith = (state: object, timer: string, ms = 50) =>
  execution({ protocol: "shop", nodes: ["Ann"], until: 99 }, (story) => {
    story.start("Ann", { state, set: { [timer]: ms } });
    story.fire(ms, "Ann", timer, { state: { ...state, hasFired: true } });
  });

test.each([
  ["timeout line 141", "timeout"],
  ["wait line 141 (2)", "wait"],
  ["store (2)", "store"],
])("a diagram calls a service's timer %s by its kind", (timer, kind) => {
  const picture = standaloneSvg(runWith(service, timer));
  expect(picture).toContain(`Timer ${kind} of Ann`);
  expect(picture).not.toContain(timer);
});

test("a protocol's timer keeps its whole name", () => {
  expect(standaloneSvg(runWith({}, "retry line 2"))).toContain("Timer retry line 2 of Ann");
});

test("the comparison of two runs names no line of a timer", () => {
  const runs = [runWith(service, "timeout line 141"), runWith(service, "wait line 7", 20)] as const;
  expect(sharedViewSentence(runs, ["one", "two"], "Ann")).toMatch(
    /In one, Ann reached its time limit at 50 ms\. In two, Ann went on after 20 ms at 20 ms\./,
  );
});
