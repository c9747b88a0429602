import { expect, test } from "vitest";
import { examine } from "./examine.ts";
import { checked, oneByOne, type Options, put, read, type Step, txn } from "./fixtures/recorded.ts";
import { entryOf } from "./json.ts";
import { reportText } from "./text.ts";

/** Operations of one client in EDN, each with the value of its invocation and of its completion. */
const edn = (...calls: readonly (readonly [string, string, string?])[]) =>
  calls
    .map(
      ([f, value, answer = value]) =>
        `{:process 0 :type :invoke :f :${f} :value ${value}}\n{:process 0 :type :ok :f :${f} :value ${answer}}\n`,
    )
    .join("");
const csv = (...rows: string[]) =>
  `client,f,key,value,start,end\n${rows.map((row, i) => `1,${row},${2 * i}.0,${2 * i}.50\n`).join("")}`;
const dated = (...times: string[]) =>
  `client;f;value;start;end\n1;write;1;${times[0]};${times[0]}\n2;read;;${times[1]};${times[1]}\n`;
const lost = (f: string, value: number): Step => [{ f, value }, "lost"];
const dequeue = (item: number | null): Step => [{ f: "dequeue" }, item];
const eventual = { consistency: "eventual" } as const;
const nilAfterWrite = edn(["write", "3"], ["read", "nil", "3"], ["read", "nil"]);
const missedOwn = edn(["txn", "[[:append 0 1]]"], ["txn", "[[:r 0 nil]]"]);
const leak = oneByOne(put("write", 3, "a"), read(3, "b"));
const missingKey = `${edn(["write", "1"], ["read", "nil", "1"])}{:process 0 :type :invoke :f :read}\n{:process 0 :type :fail :f :read :error [:key-does-not-exist]}\n`;
const session = { level: "strong-session-serializable" } as const;
const twoDays = dated("3/4/2024 9:00:01", "4/3/2024 9:00:01");
const timedMiss = (start: number) =>
  `client,f,value,start,end\n1,txn,[[:append 0 1]],1,3\n1,txn,[[:r 0 nil]],${start},4\n`;
const skew = "r(1,0,1,1)\nw(2,5,1,1)\nr(2,0,2,2)\nw(1,6,2,2)\n";

test.each<[string, string, string, Options?]>([
  ["nil after a write", "unclear", nilAfterWrite],
  ["nil as nothing", "invalid", nilAfterWrite, { nilMeans: "nothing" }],
  ["nil as unknown", "valid", nilAfterWrite, { nilMeans: "unknown" }],
  ["nil before a write", "valid", edn(["read", "nil"], ["write", "3"], ["read", "nil", "3"])],
  ["only nil before a write", "empty", edn(["read", "nil"], ["write", "3"])],
  ["only nil after a write", "unclear", edn(["write", "3"], ["read", "nil"])],
  ["nil after a broadcast", "invalid", edn(["broadcast", "3"], ["read", "nil"])],
  ["nil in an empty set", "valid", edn(["read", "nil"], ["add", "3"], ["read", "nil", "[3]"])],
  ["a missing key after a write", "invalid", missingKey, { failMeans: "happened" }],
  ["a missing key by default", "unclear", missingKey],
  ["a missing key that is ignored", "valid", missingKey, { failMeans: "not" }],
  [
    "a missing key before a write",
    "valid",
    "0 :invoke :read nil\n0\t:fail\t:read\tnil\t:not-found\n0 :invoke :write 1\n0 :ok :write 1\n",
  ],
  [
    "a missing key in history.txt",
    "unclear",
    '0 :invoke :write [0 1]\n0 :ok :write [0 1]\n0 :invoke :read [0 nil]\n0\t:fail\t:read\t[0 nil]\t[:key-does-not-exist "no"]\n',
  ],
  [
    "a missing key in a table",
    "unclear",
    "client,f,key,value,start,end,error\n1,put,k,a,1,2,\n1,get,k,,3,4,NOT_FOUND\n",
  ],
  ["a value beside an empty key", "unclear", oneByOne(read(7, "a"), read(null, "b"))],
  ["a value beside an empty register", "unclear", oneByOne(txn(["r", "a", 7], ["r", "b", null]))],
  ["a sum beside a counter from 0", "unclear", oneByOne(read(7, "a"), put("add", 1, "b"), read(1, "b"))],
  [
    "a value that a later write fails to write",
    "valid",
    oneByOne(read(0), [{ f: "write", value: 0 }, "failed"]),
  ],
  ["0 before its write", "unclear", oneByOne(read(0), put("write", 0))],
  ["0 before its transaction", "unclear", oneByOne(txn(["r", "a", 0]), txn(["w", "a", 0]))],
  ["0 after another write", "invalid", oneByOne(read(0), put("write", 1), read(0), put("write", 0))],
  ["an added write", "unreadable", edn(["txn", "[[:w 1 2]]", "[[:w 1 2] [:w 2 3]]"])],
  ["a read that changes its key", "unreadable", edn(["read", "[1 nil]", "[2 5]"])],
  ["an add that changes its key", "unreadable", edn(["add", "[1 5]", "[2 5]"])],
  [
    "a dropped step in our own JSON",
    "unreadable",
    oneByOne([txn(["w", "a", 1], ["w", "b", 1])[0], [["w", "a", 1]]]),
  ],
  [
    "decimal amounts",
    "valid",
    csv("add,k,1.10", "add,k,2.20", "read,k,3.30", "read,k,3.3", "read,k,3.3E+00"),
  ],
  ["a wrong decimal sum", "invalid", csv("add,k,1.10", "add,k,2.20", "read,k,3.20")],
  ["a decimal between brackets", "valid", csv("write,k,1.10", "cas,k,[1.10 2.50]", "read,k,2.50")],
  ["the keys 1.1 and 1.10", "valid", csv("write,1.1,a", "write,1.10,b", "read,1.1,a")],
  ["the time 1.10 before 1.9", "invalid", dated("1.10", "1.9")],
  ["the time 1.10 with 1.1", "valid", dated("1.1", "1.10")],
  ["one ambiguous day", "invalid", dated("3/4/24 9:00:01", "3/4/24 9:00:02")],
  ["a date that another one decides", "invalid", dated("12/3/2024 9:00", "13/3/2024 9:00")],
  ["names of months", "invalid", dated("4-Mar-24 9:00", "April 1, 2024 8:00 AM")],
  ["two ambiguous days", "unreadable", twoDays],
  ["the day first", "valid", twoDays, { mapping: "dates=dmy" }],
  ["the month first", "invalid", twoDays, { mapping: "dates=mdy" }],
  ["a session with equal times", "invalid", timedMiss(3), session],
  ["a session that overlaps itself", "unknown", timedMiss(2), session],
  ["a set that misses an own add", "invalid", edn(["add", "1"], ["read", "nil", "[]"]), session],
  ["a set that misses another add", "valid", oneByOne(put("add", 1), read([])), session],
  ["write skew in PolySI's text", "valid", skew],
  ["the same as serializable", "invalid", skew, session],
  ["the same in real time", "unreadable", skew, { level: "strict-serializable" }],
  ["a missed own write in PolySI's text", "invalid", "w(1,5,1,1)\nr(1,0,1,2)"],
  ["a broken line in PolySI's text", "unreadable", "w(1,5,1,1)\nr(1,0,"],
  [
    "an item that nobody pushes",
    "invalid",
    oneByOne(lost("push", 1), lost("push", 1), put("push", 2), [{ f: "pop" }, 9]),
    { limit: 1 },
  ],
  [
    "an unwritten value in a multi-register",
    "invalid",
    oneByOne(txn(["write", "a", 1]), txn(["write", "a", 1]), txn(["read", "a", 9])),
    { limit: 1 },
  ],
  ["an item from the future", "invalid", oneByOne(dequeue(1), put("enqueue", 1)), eventual],
  ["a value of another key", "unclear", leak],
  ["a value of another key, from null", "invalid", leak, { initial: null }],
  ["a leak in transactions", "unclear", oneByOne(txn(["w", "a", 3]), txn(["r", "b", 3]))],
  ["a missed own write", "valid", missedOwn, { level: "serializable" }],
  ["a missed own write in a session", "invalid", missedOwn, { level: "strong-session-snapshot-isolation" }],
  ["a dropped step", "unreadable", edn(["txn", "[[:w 1 2] [:w 2 3]]", "[[:w 1 2]]"])],
  ["an answer for another key", "unreadable", edn(["txn", "[[:r 1 nil]]", "[[:r 2 nil]]"])],
  ["steps with colons", "valid", edn(["txn", '[[":w" 1 2]]'], ["txn", '[[":r" 1 nil]]', '[[":r" 1 2]]'])],
  ["2.5 after 2.50", "invalid", csv("write,k,2.5", "write,k,2.50", "read,k,2.5")],
  ["a deleted key", "valid", csv("put,k,x", "delete,k,", "get,k,")],
  ["a deleted value", "invalid", csv("put,k,x", "delete,k,", "get,k,x")],
  ["dates with dots", "invalid", dated("02.01.2024 9:00", "01.02.2024 9:00")],
  ["midnight before the morning", "invalid", dated("1/13/2024 12:30:00 AM", "1/13/2024 1:00:00 AM")],
  [
    "an unwritten value",
    "invalid",
    oneByOne(lost("write", 1), lost("write", 1), put("write", 2), read(1), read(9)),
    { limit: 1 },
  ],
  ["a stale set", "valid", oneByOne(put("add", 1), read([]), put("add", 2), read([1, 2])), eventual],
  ["a set whose clients end apart", "unknown", oneByOne(put("add", 1), read([]), read([1])), eventual],
  ["a set without a final read", "unknown", oneByOne(read([]), put("add", 1)), eventual],
  ["an element that vanishes", "invalid", oneByOne(lost("add", 1), read([1]), read([])), eventual],
  ["a part of an addition", "invalid", oneByOne(put("add", 1), lost("add", 4), read(3)), eventual],
  ["a stale counter", "valid", oneByOne(put("add", 1), read(0), lost("add", 4), read(5)), eventual],
  ["an item that comes out twice", "invalid", oneByOne(put("enqueue", 1), dequeue(1), dequeue(1)), eventual],
  [
    "a drain without an item",
    "invalid",
    edn(["enqueue", "1"], ["enqueue", "2"], ["drain", "nil", "[2]"]),
    eventual,
  ],
  [
    "a reordered queue",
    "valid",
    edn(["enqueue", "1"], ["enqueue", "2"], ["drain", "nil", "[2 1]"]),
    eventual,
  ],
])("EXAMINE-8, EXAMINE-9, EXAMINE-10: %s is %s", (_, expected, text, options = {}) => {
  const report = examine(text, { file: "h", ...options });
  expect(report.kind === "checked" ? report.outcome : report.kind, reportText(report)).toBe(expected);
});

test("a number that is read as text gets a hint", () => {
  expect(reportText(checked(oneByOne(put("write", 8), read("8"))))).toContain("same type");
});

test.each([
  [missedOwn, "✗ strong session serializable  violated"],
  [
    edn(["txn", "[[:append 0 1]]"], ["txn", "[[:r 0 nil]]", "[[:r 0 [1]]]"]),
    "✓ strong session serializable  holds",
  ],
  [timedMiss(2), "? strong session serializable  unknown"],
])("the table of levels includes the requested one (%#)", (text, row) => {
  expect(reportText(checked(text, session))).toContain(row);
});

test("a lost write is not described as a value that nobody wrote", () => {
  expect(reportText(checked(nilAfterWrite, { nilMeans: "nothing" }))).not.toContain("found null");
});

test("a violation of a session level is the first anomaly", () => {
  expect(checked(missedOwn, session).transactions!.anomalies[0]).toMatchObject({
    names: ["stale read", "G-single-process"],
    cycle: [{ kind: "process" }, { kind: "rw" }],
  });
});

test.each([
  [missingKey, "--fail-means"],
  [nilAfterWrite, "--nil-means"],
  [leak, "--initial"],
  [twoDays, "--map"],
])("question %# names its option, and its choices decide", (text, flag) => {
  const { message, choices } = entryOf(examine(text, { file: "h" }));
  expect(message).toContain(flag);
  const outcomes = choices.map(({ option, value }) => checked(text, { [option]: value }).outcome);
  expect(outcomes.sort()).toEqual(["invalid", "valid"]);
});
