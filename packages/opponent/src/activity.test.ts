import { expect, test } from "vitest";
import { Activity } from "./activity.ts";

function repeat(times, act) {
  const activity = new Activity();
  activity.countCall("GET /prices");
  activity.countTimer(1_500);
  for (let turn = 0; turn < times; turn++) act(activity, turn);
  return activity.findExcess();
}

test("the excess is the timer of a loop that sends nothing", () => {
  const excess = repeat(900, (activity, turn) => activity.countTimer(2 + turn / 1_000));
  expect(excess).toEqual({ timerMs: 2 });
});

test("the excess is the call of a loop, and not its timeout", () => {
  const excess = repeat(900, (activity) => {
    activity.countCall("POST /lock");
    activity.countTimer(200);
  });
  expect(excess).toEqual({ request: "POST /lock" });
});
