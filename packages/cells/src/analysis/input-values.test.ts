import { expect, test } from "vitest";
import { listSettings } from "./input-values.ts";

const loss = { name: "loss", kind: "slider", value: 0.1, min: 0, max: 0.3, step: 0.1 };
const retries = { name: "retries", kind: "toggle", value: false };

test("the solution's values come first, then the lesson's, then each other one once", () =>
  expect(listSettings([loss], [{ set: { loss: 0.2 } }, "Crash A"])).toEqual({
    settings: [{ loss: 0.2 }, { loss: 0.1 }, { loss: 0 }, { loss: 0.3 }],
    isComplete: true,
  }));

test("inputs are combined, and a game without any has one setting", () => {
  const order = { name: "order", kind: "choice", value: "wait", options: ["go", "wait", "flee"] };
  expect(listSettings([loss, retries, order]).settings).toHaveLength(24);
  expect(listSettings([])).toEqual({ settings: [{}], isComplete: true });
});

test("a long slider gives a sample with both of its ends", () => {
  const { settings, isComplete } = listSettings([{ ...loss, value: 0, max: 1e9 }, retries], [], 6);
  expect(settings.filter((one) => one.retries).map((one) => one.loss)).toEqual([0, 5e8, 1e9]);
  expect(isComplete).toBe(false);
});

test.each(["seed", "editors"])("the values of %s are never complete", (kind) =>
  expect(listSettings([{ name: "any", kind, value: 1 }]).isComplete).toBe(false),
);
