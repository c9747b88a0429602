import { describe, expect, test } from "vitest";
import { defineDrill, field } from "./index.ts";

const label = "Answer";
const options = ["a", "b", "c"];
const drillWith = (only, question = "Which?") =>
  defineDrill(() => ({ question, fields: { only }, worked: "So." }));

function changeBetween(before, after, hasHash) {
  const answer = after.variant(1).key;
  const questionHash = hasHash ? before.judge(1, answer).questionHash : undefined;
  return after.recheck(1, { answer, fingerprint: before.variant(1).fingerprint, questionHash }).change;
}

describe.each([true, false])("with the question's hash in the receipt: %s", (hasHash) => {
  test.each([
    [field.number({ label, key: 6 }), field.number({ label, key: 7 })],
    [field.numbers({ label, key: [0, 2] }), field.numbers({ label, key: [1, 3] })],
    [field.choice({ label, options, key: "a" }), field.choice({ label, options, key: "c" })],
    [field.choices({ label, options, key: ["b"] }), field.choices({ label, options, key: ["a", "b"] })],
  ])("a corrected key differs from a changed question (%#)", (wrong, right) => {
    expect(changeBetween(drillWith(right), drillWith(right), hasHash)).toBe("none");
    expect(changeBetween(drillWith(wrong), drillWith(right), hasHash)).toBe("key");
    expect(changeBetween(drillWith(wrong), drillWith(right, "Which not?"), hasHash)).toBe("unknown");
  });
});

test("the hash covers every correction, and shows a changed unit", () => {
  const withKey = (key, unit = "ms") => drillWith(field.number({ label, key, unit }));
  expect(changeBetween(withKey(6), withKey(977), true)).toBe("key");
  expect(changeBetween(withKey(6), withKey(977), false)).toBe("unknown");
  expect(changeBetween(withKey(6000), withKey(6, "s"), true)).toBe("unknown");
});

test("grading accepts a course's own words as the page does, and the question's hash has no language", () => {
  const drill = drillWith(field.numbers({ label, key: [1, 2] }));
  const french = { lang: "fr", dir: "ltr", areas: { answer: { andWords: "et" } } };
  const answer = { only: "1 et 2" };
  const earlier = { answer, fingerprint: drill.variant(1).fingerprint };
  const { questionHash } = drill.judge(1, answer);
  expect(drill.judge(1, answer, french)).toMatchObject({ outcome: "right", questionHash });
  expect(drill.recheck(1, earlier, french)).toEqual({ change: "none", isAccepted: true });
  expect(drill.recheck(1, earlier).isAccepted).toBe(false);
});

test("a drill that replaces methods of another one is rechecked with its own", () => {
  const six = drillWith(field.number({ label, key: 6 }));
  const seven = drillWith(field.number({ label, key: 7 }));
  const replaced = { ...six, variant: seven.variant, judge: seven.judge };
  expect(changeBetween(seven, replaced, true)).toBe("none");
  expect(changeBetween(six, replaced, true)).toBe("key");
  expect(changeBetween(six, replaced, false)).toBe("unknown");
  const earlier = { answer: { only: "7" }, fingerprint: six.variant(1).fingerprint };
  expect({ ...six, judge: seven.judge }.recheck(1, earlier).isAccepted).toBe(true);
  const { recheck } = six;
  expect(recheck(1, earlier)).toEqual({ change: "none", isAccepted: false });
});
