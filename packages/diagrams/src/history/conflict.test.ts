import { checkLinearizability, historyOf, keyValue, register } from "@lightcone/histories";
import { expect, test } from "vitest";
import { fittedHistory } from "./fitted.ts";
import { historyFinding } from "./words.ts";

const write = (value, from, to) => ({ client: "Ann", operation: { f: "write", value }, from, to });
const read = (result, from, to) => ({ client: "Ben", operation: { f: "read" }, result, from, to });
const checked = (...calls) => {
  const history = historyOf(calls);
  return { history, verdict: checkLinearizability(register, history) };
};

test.each([320, 720])("a stale read is drawn with the write that it misses: %i pixels", (width) => {
  const earlier = Array.from({ length: 20 }, (_, i) => read(null, 2 * i, 2 * i + 1));
  const shown = checked(...earlier, write(1, 50, 51), write(2, 52, 53), write(3, 54, 56), read(1, 55, 57));
  const { bars, conflict, ...drawing } = fittedHistory(shown, width);
  expect(drawing.width).toBe(width);
  expect(bars.length).toBeLessThanOrEqual(8);
  expect(bars.find(({ operation }) => operation.index === conflict.operation).label).toBe("write(2)");
  expect(conflict.arrow.from.x).toBeLessThan(conflict.arrow.to.x);
  expect(historyFinding(shown.history, shown.verdict).reason).toBe(
    "Ann was told that write(2) succeeded, but then Ben read the older value 1.",
  );
});

test("a write that overlaps the read is not blamed, and no allowed answers are listed", () => {
  const shown = checked(write(1, 0, 2), { ...read(9, 1, 3), client: "2" });
  expect(fittedHistory(shown, 720).conflict).toBeUndefined();
  expect(historyFinding(shown.history, shown.verdict).reason).toBe(
    "client 2 asked for read() and was told 9, but no order of the operations allows that.",
  );
});

test("an answer that the check left out is not blamed", () => {
  const { history } = checked(read("unconfirmed", 0, 1), read(9, 2, 3));
  const verdict = checkLinearizability(register, history.slice(2));
  expect(fittedHistory({ history, verdict }, 720).conflict).toBeUndefined();
});

test("the picture does not blame a write whose answer the check took as unknown", () => {
  const { history } = checked(write(1, 0, 2), { ...read(1, 1, 4), client: "Cy" }, read(9, 3, 5));
  const seen = history.filter(({ client, kind }) => client !== "Ann" || kind === "invoke");
  const verdict = checkLinearizability(register, seen);
  expect(fittedHistory({ history, verdict }, 720).conflict).toBeUndefined();
});

test("the last write is not blamed if the object is no plain register", () => {
  const maximum = {
    initial: 0,
    step: (state, { f, value }) =>
      f === "read" ? { state, result: state } : { state: Math.max(state, value) },
  };
  const history = historyOf([write(5, 0, 1), write(9, 2, 3), write(1, 4, 5), read(5, 6, 7)]);
  expect(historyFinding(history, checkLinearizability(maximum, history)).reason).toMatch(/^Ben asked/);
});

test("the two forms of a missing value do not conflict", () => {
  const get = (...call) => ({ ...read(...call), operation: { f: "get" } });
  const put = { client: "Ann", operation: { f: "put", value: "a" }, from: 0, to: 2 };
  const history = historyOf([put, get("", 1, 3), get(null, 4, 5)]);
  expect(historyFinding(history, checkLinearizability(keyValue, history)).reason).toMatch(/^Ben asked/);
});
