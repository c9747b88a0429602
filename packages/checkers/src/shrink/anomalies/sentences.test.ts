import { covered, deep } from "@lightcone/config/covered";
import {
  casRegister,
  checkLinearizability,
  counter,
  failedIn,
  hasFailed,
  historyOf,
  mutex,
  operationsOf,
  register,
} from "@lightcone/histories";
import { explains, inTime } from "@lightcone/histories/brute-force";
import { randomHistories } from "@lightcone/histories/random-histories";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { anomaliesIn } from "./anomalies.ts";
import { appendAnomaly } from "./appends.ts";
import { nonMonotonicRead, staleRead } from "./reads.ts";

const seeds = deep(500, 3_000);

const read = { f: "read" };
const write = (value) => ({ f: "write", value });
const cas = (from, to) => ({ f: "cas", from, to });

/** A text whose appends return the new text or the previous one. */
const textShape = (returnsNew) => ({
  specification: {
    initial: "",
    step: (text, { value = "" }) => ({ state: text + value, result: returnsNew ? text + value : text }),
  },
  operations: [{ f: "get" }, ...["a;", "b;"].map((value) => ({ f: "append", value }))],
  lies: ["", "a;", "a;a;", "b;a;", "b;a;b;"],
});

const registers = {
  specification: register,
  operations: [read, write(1), read, write(2)],
  lies: [null, 1, 2],
};
const shapes = [
  registers,
  { specification: casRegister, operations: [read, write(1), cas(1, 2), cas(1, 3)], lies: [true] },
  { specification: counter, operations: [{ f: "add", value: 1 }, read], lies: [0, 1, 2] },
  { specification: mutex, operations: [{ f: "acquire" }, { f: "release" }], lies: [null] },
  textShape(true),
  textShape(false),
];

/** In every third history, an operation is refused. */
const historiesOf = async (shape) =>
  (
    await fc.sample(randomHistories({ ...shape, clients: 3, most: 6, withOpen: true, haste: 30 }), {
      seed: 1,
      numRuns: seeds,
    })
  ).map((events, n) =>
    events.map((event) =>
      n % 3 === 0 && event.kind === "ok" && event.id === `${1 + (n % 4)}`
        ? { ...event, kind: "fail" }
        : event,
    ),
  );

/** Each operation gets a client of its own, so that a sentence shows exactly which operations it names. */
function sentencesOf({ specification }, events) {
  const history = events.map((event) => ({ ...event, client: `#${event.id}` }));
  const { evidence } = checkLinearizability(specification, history);
  const all = operationsOf(history);
  const tried = [...all, ...failedIn(history)];
  const fits = (...operations) => explains(specification, operations, inTime);
  return [
    ...anomaliesIn(history).map(({ sentence }) => sentence),
    evidence && appendAnomaly(history, evidence),
  ]
    .filter(Boolean)
    .map((sentence) => {
      const named = sentence.match(/#\d+/g).map((name) => tried.find(({ client }) => client === name));
      const value = /(?:wrote|lacks) "(.*?)"/.exec(sentence)?.[1];
      return { sentence, named, value, all, tried, fits, specification };
    });
}

const samples = await Promise.all(shapes.map(historiesOf));
const found = shapes.flatMap((shape, index) =>
  samples[index].flatMap((events) => sentencesOf(shape, events)),
);

const written = ({ operation }) => operation.value ?? operation.to;
const seen = ({ operation, result }) => operation.from ?? result;
const sourcesOf = (value, reader, all) =>
  all.filter((each) => written(each) === value && !inTime(reader, each));

const hasNoEffect = ({ operation, returned, result }) =>
  operation.f === "cas" && returned !== null && result !== true;

/** Only the `kept` operations must happen. The others may happen at any later time, or never. */
const loosened = (all, kept) =>
  all
    .filter((each) => !hasNoEffect(each))
    .map((each) => (kept.includes(each) ? each : { ...each, returned: null }));

const claims = {
  "which had ended before it began": ({ named: [reader, missed], all, fits }) =>
    inTime(missed, reader) &&
    !fits(...loosened(all, [reader, missed, ...sourcesOf(seen(reader), reader, all)])),
  "which failed": ({ named: [reader, source], all, fits }) =>
    hasFailed(source) && written(source) === seen(reader) && !fits(...loosened(all, [reader])),
  "both replaced the same value": ({ named: [a, b], all, fits }) =>
    a !== b && a.result === true && b.result === true && seen(a) === seen(b) && !fits(...all),
  "returned the same sum": ({ named: [a, b], all, fits }) =>
    a !== b && a.result === b.result && !fits(...loosened(all, [a, b])),
  "had been added before it began": ({ sentence, named: [reader], all }) => {
    const sum = all.filter((each) => written(each) === 1 && inTime(each, reader)).length;
    return reader.result < sum && sentence.includes(`of the ${sum} that`);
  },
  "holds the same lock": ({ named: [second, holder], all, fits }) =>
    holder.returned < second.returned &&
    !fits(...loosened(all, [holder, second, ...all.filter(({ operation }) => operation.f === "release")])),
  "took effect twice": ({ named: [wrong], value, tried }) =>
    wrong.result.split(value).length > 2 && sourcesOf(value, wrong, tried).length === 1,
  "is not its own": ({ named: [wrong], specification }) =>
    !wrong.result.endsWith(written(wrong)) &&
    specification.step("", wrong.operation).result === written(wrong),
  "A confirmed value is missing": ({ named: [wrong, earlier], value, all, fits }) =>
    inTime(earlier, wrong) && !wrong.result.includes(value) && !fits(...loosened(all, [wrong, earlier])),
};

it.each(Object.entries(claims))("A7 a sentence that says “%s” is true", (phrase, isTrue) => {
  const own = found.filter(({ sentence }) => sentence.includes(phrase));
  const wrong = own.filter((each) => !isTrue(each));
  expect(own.length).toBeGreaterThan(0);
  expect(wrong.length, `of ${own.length}, such as ${wrong[0]?.sentence}`).toBe(0);
});

it("A7 every sentence has a phrase that is tested", () => {
  const phrases = Object.keys(claims);
  expect(found.filter(({ sentence }) => !phrases.some((phrase) => sentence.includes(phrase)))).toEqual([]);
  covered({ seeds });
});

it("A7 no order of the writes explains both reads of a non-monotonic read", async () => {
  const histories = (await historiesOf(registers)).filter(nonMonotonicRead);
  expect(histories.length).toBeGreaterThan(0);
  for (const history of histories) {
    const { sentence } = nonMonotonicRead(history);
    const all = operationsOf(history);
    const [later, earlier] = sentence
      .match(/c\d's read\(\) → \w+/g)
      .map((words) =>
        all.filter(({ client, operation, result }) => words === `${client}'s ${operation.f}() → ${result}`),
      );
    const conflict = (a, b) => inTime(a, b) && !explains(register, [...all.filter(written), a, b], inTime);
    expect(
      earlier.some((a) => later.some((b) => conflict(a, b))),
      sentence,
    ).toBe(true);
  }
});

it("A7 a stale read names a write that follows all writes of its value", () => {
  const history = historyOf([
    { client: "Ann", operation: write(1), from: 0, to: 5 },
    { client: "Ben", operation: write(1), from: 1, to: 2 },
    { client: "Ben", operation: write(2), from: 3, to: 4 },
    { client: "Ben", operation: write(3), from: 6, to: 7 },
    { client: "Ann", operation: read, result: 1, from: 8, to: 9 },
  ]);
  expect(staleRead(history).sentence).toContain("misses Ben's write(3)");
});
