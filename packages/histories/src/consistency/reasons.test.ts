import { covered, deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { operationsOf } from "../history/operation.ts";
import { explains, inProgram, inTime } from "../linearizability/fixtures/brute-force.ts";
import { keyValue } from "../specifications/key-value.ts";
import { classify } from "./classify.ts";
import { staleHistories } from "./fixtures/stale-histories.ts";

const seeds = deep(1_000, 10_000);

const isWrite = ({ operation }) => operation.f === "put";
const sees = (read, write) => !isWrite(read) && isWrite(write) && read.result === write.operation.value;
const writesTo = ({ operation: { key } }, all) =>
  all.filter((each) => isWrite(each) && each.operation.key === key);
const readsUpTo = (read, all) =>
  all.filter((each) => !isWrite(each) && (each === read || inProgram(each, read)));
const hasSeen = (read, write, all) => readsUpTo(read, all).some((each) => sees(each, write));

function isCause(first, second, all) {
  const reached = new Set();
  const follow = (from) =>
    all.filter((to) => inProgram(from, to) || sees(to, from)).forEach((to) => reached.add(to));
  follow(first);
  reached.forEach(follow);
  return reached.has(second);
}

/** Whether a client can see all writes and its own reads in a causal order that also has `first` before `second`. */
function canSee(read, first, second, all) {
  const own = all.filter((each) => isWrite(each) || each.client === read.client);
  const seen = own.filter((each) => each.returned !== null || all.some((other) => sees(other, each)));
  return explains(keyValue, seen, (a, b) => isCause(a, b, all) || (a === first && b === second));
}

/** Each phrase of a reason, and what it claims about the named operations. The last of them is `read`. */
const claims = {
  "depends on itself": ({ read, all }) => isCause(read, read, all),
  "is in its causal past": ({ named: [write], read, all }) => read.result === "" && isCause(write, read, all),
  "had overwritten in its causal past": ({ named: [source, write], read, all }) =>
    sees(read, source) && isCause(source, write, all) && isCause(write, read, all),
  "and the reads of its client put": ({ named, read, all }) =>
    !canSee(read, read, named.at(-2), all) && (read.result === "" || !canSee(read, named[1], named[0], all)),
  "which it wrote itself": ({ named: [write], read }) => inProgram(write, read) && !sees(read, write),
  "which it had read before": ({ named: [write], read, all }) =>
    hasSeen(read, write, all) && !sees(read, write),
  "which its client wrote before": ({ named: [write], read, all }) =>
    all.some((later) => inProgram(write, later) && hasSeen(read, later, all)),
  "had read before it wrote": ({ named: [write], read, all }) =>
    all.some((later) => hasSeen(later, write, all) && hasSeen(read, later, all)),
  "it sees the initial value": ({ read }) => read.result === "",
  "it sees the older": ({ named: [missed, seen], read, all }) =>
    sees(read, seen) && isCause(seen, missed, all),
  "its earlier reads imply": ({ named: [missed, seen], read, all }) =>
    sees(read, seen) && !canSee(read, missed, seen, all),
  "which a later write had replaced": ({ read, all }) =>
    writesTo(read, all).some(
      (later) => inTime(later, read) && all.some((source) => sees(read, source) && inTime(source, later)),
    ),
  "but a write had ended": ({ read, all }) => writesTo(read, all).some((write) => inTime(write, read)),
  "no client had started to write": ({ read, all }) =>
    all.every((each) => !sees(read, each) || inTime(read, each)),
  "All writes had ended": ({ named, all }) =>
    named.every((read) => writesTo(read, all).every((write) => inTime(write, read))),
  "still differ": ({ named: [first], read }) => first.result !== read.result && first.client !== read.client,
  "none of them wrote": ({ read, all }) => !all.some((write) => sees(read, write)),
  "without a place": ({ named, all }) => {
    const placed = all.filter((each) => !named.some((next) => next === each || inProgram(next, each)));
    const fits = (...operations) => explains(keyValue, operations, inProgram);
    return fits(...placed) && named.every((next) => !fits(...placed, next));
  },
};

const reasons = (await fc.sample(staleHistories(9), { seed: 1, numRuns: seeds })).flatMap((history) => {
  const all = operationsOf(history);
  return classify(history, { specification: keyValue })
    .filter(({ model, finding }) => model !== "linearizable" && finding.kind === "fails")
    .map(({ finding: { why, operations } }) => {
      const named = operations.map(({ index }) => all[index]);
      return { why, named, read: named.at(-1), all };
    });
});

it.each(Object.entries(claims))("W3 a reason that says “%s” is true", (phrase, isTrue) => {
  const own = reasons.filter(({ why }) => why.includes(phrase));
  const wrong = own.filter((reason) => !isTrue(reason));
  expect(own.length).toBeGreaterThan(0);
  expect(wrong.length, `of ${own.length}, such as ${wrong[0]?.why}`).toBe(0);
});

it("every reason has a phrase that is tested", () => {
  const phrases = Object.keys(claims);
  expect(reasons.filter(({ why }) => !phrases.some((phrase) => why.includes(phrase)))).toEqual([]);
  covered({ seeds });
});
