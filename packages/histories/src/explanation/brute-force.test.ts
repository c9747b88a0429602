import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomHistories } from "../history/fixtures/random-history.ts";
import { operationsOf, upTo } from "../history/operation.ts";
import { checkLinearizability } from "../linearizability/check-linearizability.ts";
import { explains, inTime } from "../linearizability/fixtures/brute-force.ts";
import { shapes } from "../linearizability/fixtures/shapes.ts";
import { counter } from "../specifications/counter.ts";
import { wrongAnswerWords } from "./words.ts";

const seeds = deep(200, 2_000);
const text = (value) => JSON.stringify(value);
const open = (operation) => ({ ...operation, returned: null });

const all = {
  ...shapes,
  "register that begins with a written value": {
    ...shapes.register,
    specification: { ...shapes.register.specification, initial: 1 },
  },
  "counter that returns its sum": {
    ...shapes.counter,
    specification: { initial: 0, step: (sum, operation) => counter.step(sum, operation, 0) },
  },
  "text of pieces": {
    ...shapes["strings that grow"],
    operations: [{ f: "get" }, { f: "append", value: "a;" }, { f: "get" }, { f: "append", value: "b;" }],
    lies: ["", "a;", "a;a;", "b;a;", "b;a;b;"],
  },
};

/** The illegal histories of a shape, each up to its wrong answer. In every third one, an operation is refused. */
async function casesOf(shape) {
  const { specification } = shape;
  return (await fc.sample(randomHistories(shape), { seed: 1, numRuns: seeds })).flatMap((events, n) => {
    const isRefused = ({ kind, id }) => n % 3 === 0 && kind === "ok" && id === `${1 + (n % 4)}`;
    const history = events.map((event) => (isRefused(event) ? { ...event, kind: "fail" } : event));
    const { evidence } = checkLinearizability(specification, history);
    if (evidence === undefined) return [];
    const { blocking } = evidence;
    const partOf = ({ operation }) => specification.partition?.(operation);
    const others = upTo(operationsOf(history), blocking.returned).filter(
      (each) => each.id !== blocking.id && partOf(each) === partOf(blocking),
    );
    const fits = (...operations) => explains(specification, operations, inTime);
    return { ...shape, evidence, blocking, others, fits, refused: events.find(isRefused)?.id };
  });
}

/** Tries every result that the operation has after any sequence of the others, and every lie of the same form. */
function allowedIn({ specification, blocking, others, fits, lies }) {
  const step = (state, { operation }, result) => [specification.step(state, operation, result) ?? []].flat();
  const candidates = new Set();
  const visit = (state, rest) => {
    for (const { result } of step(state, blocking, blocking.result)) candidates.add(text(result));
    for (const next of rest.filter((each) => !rest.some((other) => inTime(other, each))))
      for (const outcome of step(state, next, next.returned === null ? undefined : next.result))
        visit(outcome.state, rest.toSpliced(rest.indexOf(next), 1));
  };
  visit(specification.initial, others);
  if (typeof blocking.result === "number")
    for (const lie of lies.filter(Number.isFinite)) candidates.add(text(lie));
  return [...candidates].filter((each) => each && fits(...others, { ...blocking, result: JSON.parse(each) }));
}

/** Whether a list in words, such as "1, 2, 3 or one of 2 more", has exactly these entries. */
function isListOf(words, texts) {
  const [, start, more = 0] = /^(.*?)(?: or one of (\d+) more)?$/.exec(words);
  const listed = new Set(start.split(/, | or /));
  return listed.size + Number(more) === texts.length && [...listed].every((each) => texts.includes(each));
}

/** The value that an operation writes or adds, if it may have done so. */
const written = ({ operation: { f, value, to }, result }) =>
  f === "cas" ? (result === false ? undefined : to) : value;

/** How often a result is or contains a value. */
function countIn(result, value) {
  if (typeof result === "string" && typeof value === "string") return result.split(value).length - 1;
  return [result].flat().filter((item) => item === value).length;
}

const without = (operations, { id }) => operations.filter((each) => each.id !== id);
const twinsOf = (other, operations) =>
  without(operations, other).filter((each) => written(each) === written(other));

/** The claim of each kind of conflict, by its definition. */
const claims = {
  overwritten(other, { specification, blocking, others, fits }) {
    const value = blocking.result ?? (specification.initial === "" ? "" : null);
    const sources = others.filter((each) => written(each) === value);
    // The two conflict even if all other operations, except the writes of that value, may happen later or never.
    const rest = without(others, other).filter((each) => written(each) !== undefined);
    const loose = rest.map((each) => (sources.includes(each) ? each : open(each)));
    return (
      inTime(other, blocking) &&
      (sources.length > 0 || value === specification.initial) &&
      sources.every((source) => inTime(source, other)) &&
      fits(...loose, other) &&
      !fits(...loose, other, blocking)
    );
  },
  dirty: (other, { blocking, others, fits, refused }) =>
    other.id === refused &&
    countIn(blocking.result, written(other)) > 0 &&
    twinsOf(other, others).length === 0 &&
    !fits(blocking),
  missing: (other, { blocking, others, fits }) =>
    inTime(other, blocking) &&
    countIn(blocking.result, written(other)) === 0 &&
    !fits(...without(others, other).map(open), other, blocking),
  duplicate: (other, { blocking, others, fits }) =>
    countIn(blocking.result, written(other)) > 1 &&
    twinsOf(other, others).length === 0 &&
    !fits(...others.map(open), blocking),
  stale: (other, { blocking, others, fits }) =>
    inTime(other, blocking) &&
    fits(...others, { ...blocking, invoked: other.returned - 0.1 }) &&
    !fits(...others, { ...blocking, invoked: other.returned + 0.1 }),
  refused: (other, { blocking, others, fits, refused }) =>
    other.id === refused && fits(...others, blocking, open(other)),
  incompatible: (other, { blocking, others, fits }) =>
    fits(...others, open(blocking)) && fits(...without(others, other), open(other), blocking),
  overtaken(other, found) {
    const sources = found.others.filter((each) => written(each) === found.blocking.result);
    return (
      claims.incompatible(other, found) && sources.length > 0 && sources.every((each) => inTime(other, each))
    );
  },
  repeated: (other, { blocking, others, fits }) => fits(...others, blocking, open(other)),
};

const cases = await Promise.all(
  Object.entries(all).map(async ([name, shape]) => [name, await casesOf(shape)]),
);

describe.each(cases)("explanations of %s, compared with a checker that tries all orders", (name, own) => {
  it("L6 a list of allowed results is exact or absent, in the data and in both sentences", () => {
    let count = 0;
    for (const each of own) {
      const { allowed, why } = each.evidence;
      const plain = wrongAnswerWords(each.evidence);
      const lists = [/would have returned (.*)\.$/.exec(why), /only (.*) was allowed\.$/i.exec(plain)];
      expect(lists.map(Boolean), plain).toEqual([Boolean(allowed), Boolean(allowed)]);
      if (allowed === undefined) continue;
      count++;
      const expected = allowedIn(each).sort();
      expect(allowed.map(text).sort(), why).toEqual(expected);
      for (const list of lists) expect(isListOf(list[1], expected), list.input).toBe(true);
    }
    if (/mutex|lock/.test(name)) expect(count).toBe(0);
    else expect(count / own.length).toBeGreaterThan(name.startsWith("multi-register") ? 0 : 0.8);
    covered({ seeds });
  });

  it("L7 a named operation conflicts with the wrong answer as claimed", () => {
    const named = own.filter(({ evidence }) => evidence.conflict !== undefined);
    for (const each of named) {
      const { kind, operation } = each.evidence.conflict;
      expect(claims[kind](operation, each), `${kind}: ${wrongAnswerWords(each.evidence)}`).toBe(true);
    }
    expect(named.length).toBeGreaterThan(0);
  });
});

it("the seeds reach every kind of conflict", () => {
  const kinds = cases.flatMap(([, own]) => own.flatMap(({ evidence }) => evidence.conflict?.kind ?? []));
  expect(new Set(kinds)).toEqual(new Set(Object.keys(claims)));
});
