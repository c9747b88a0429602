// @module-tag deep
/** The search finds the right page for questions that students ask. The tests name pages, because the text of the lessons changes. */
import { beforeAll, describe, expect, test } from "vitest";
import { realCourse } from "../fixtures/real-course.ts";
import { usesOf } from "../passages.ts";
import { entriesOf } from "./entries.ts";
import { createSearch, type Search } from "./search-entries.ts";

let course: Awaited<ReturnType<typeof realCourse>>;
let entries: ReturnType<typeof entriesOf>;
let search: Search;
beforeAll(async () => {
  course = await realCourse();
  entries = entriesOf(course);
  search = createSearch(entries);
});

/** The pages of the first results: `glossary/quorum`, `lessons/raft`. */
const pages = (question: string, count: number) =>
  search(question)
    .slice(0, count)
    .map(({ entry }) => entry.url.replace(/^\/|\/(?:#.*)?$/g, ""));

describe("the first result", () => {
  test.each([
    ["homework", "assignments"],
    ["homework 1", "assignments/week-1"],
    ["week 3", "syllabus"],
    ["problem 3.1", "syllabus"],
    ["raft lab stage 2", "labs/raft"],
    ["exam", "review"],
    ["revision", "review"],
    ["my mistakes", "review"],
    ["vector clock", "glossary/vector-clock"],
    ["snapshot", "glossary/snapshot"],
    ["Lamport clock", "lessons/time-and-order"],
    ["split brain", "glossary/split-brain"],
    ["what is a quorum?", "glossary/quorum"],
    ["happens before", "glossary/happens-before"],
    ["two phase commit", "glossary/two-phase-commit"],
    ["eventual consistency", "glossary/eventual-consistency"],
    ["fencing token", "glossary/fencing-token"],
    ["zookeeper", "lessons/zookeeper"],
    // phrases with words that say nothing alone
    ["read your writes", "lessons/consistency-models"],
    // with typing mistakes
    ["linearizibility", "glossary/linearizable"],
    ["happend before", "glossary/happens-before"],
    ["byzantne", "glossary/byzantine"],
    ["consistancy models", "glossary/consistency-model"],
    // before the word is complete
    ["idempo", "glossary/idempotent"],
  ])("for “%s” is %s", (question, page) => expect(pages(question, 1)).toEqual([page]));
});

describe("the first three results", () => {
  test.each([
    ["how does raft elect a leader?", "lessons/raft"],
    ["what is the difference between linearizable and serializable", /serializab|consistency-models/],
    ["FLP impossibility", "lessons/flp"],
    ["Lamport clock", "glossary/logical-clock"],
    ["cap theorem", "lessons/cap"],
    ["exactly once delivery", "lessons/end-to-end"],
    ["why do we need 3f+1 nodes", "lessons/thresholds"],
    ["how does bitcoin prevent double spending", "lessons/bitcoin"],
    ["byzantne generals", "lessons/byzantine"],
    ["netowrk partition", /partition|omission/],
    ["heartbeat timeout", "lessons/choosing-timeouts"],
    ["double spending", "lessons/bitcoin"],
    ["truetime", "lessons/spanner"],
    ["dynamo db", "lessons/dynamodb"],
    // symptoms in an engineer's words
    ["select right after insert returns nothing on a replica", "lessons/replication"],
    ["customer was charged twice after the request timed out", "lessons/remote-calls"],
    ["service stays down after the traffic spike is over", "lessons/overload"],
    ["two workers run the same cron job after a long GC pause", "lessons/locks-and-leases"],
    ["old pods crash on a new field during the deploy", "lessons/rolling-upgrades"],
    ["redis still shows the old price after the update", "lessons/caches"],
    ["kafka consumer processes messages again after a rebalance", "lessons/logs-and-streams"],
    ["deleted rows come back after a node was down", "lessons/cassandra"],
    ["one partition gets all the traffic while the others are idle", "lessons/sharding"],
    ["a read right after my write shows old data", "glossary/stale-read"],
    ["both databases accept writes after the failover", "lessons/replication"],
    ["retries make the outage worse", /overload|outages/],
    ["two transactions overwrite each other's update", "glossary/lost-update"],
    ["database is flooded when a popular key expires", "lessons/caches"],
    ["connection hangs forever after the other side rebooted", "lessons/tcp"],
    ["the lock expired while the process was still working", /locks-and-leases|glossary\/lease/],
  ])("for “%s” include %s", (question, page) => expect(pages(question, 3).join(" ")).toMatch(page));
});

test("a symptom finds a section that explains it before an exercise that has its words", () => {
  const { entry } = search("two nodes both think they hold the lock")[0];
  expect(entry.url).toContain("/lessons/locks-and-leases/");
  expect(entry.url).not.toContain("#exercise-");
});

test("lessons and definitions come before claims, other pages and code", () => {
  for (const question of ["stale read", "snapshot", "Lamport clock", "read"]) {
    const kinds = search(question).map(({ entry: { kind } }) =>
      kind === "term" || kind === "lesson" ? 0 : 1,
    );
    expect(kinds[0], question).toBe(0);
    expect(kinds, question).toEqual(kinds.toSorted());
  }
});

test("a question without words, or with unknown ones, finds nothing", () => {
  for (const question of ["", " ?", "xyzzyplugh"]) expect(search(question)).toEqual([]);
});

test("“split brain” finds the lesson about it, and no code that only splits a text", () => {
  expect(pages("split brain", 4)).toContain("lessons/omission");
  const code = search("split brain").filter(({ entry }) => entry.kind === "code");
  expect(code.filter(({ entry }) => !/brain/i.test(entry.title + entry.texts.join()))).toEqual([]);
});

test("every page is among the first three results for its title", () => {
  const missed = entries
    .filter(({ url, kind }) => kind === "page" || !url.includes("#"))
    .filter(
      (page) =>
        !search(page.title)
          .slice(0, 3)
          .some(({ entry }) => entry === page),
    );
  expect(missed.map(({ url }) => url)).toEqual([]);
});

test("every term finds the lesson that introduces it", () => {
  const missed = [...course.data.definitions.values()].filter(({ id, term }) => {
    const [first] = usesOf(id, course);
    return first && !pages(term, 5).includes(`lessons/${first.lesson.slug}`);
  });
  expect(missed.map(({ term }) => term)).toEqual([]);
});
