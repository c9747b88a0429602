import { expect, test } from "vitest";
import { examine } from "./examine.ts";
import { checked, oneByOne, type Options, put, read, type Step, txn } from "./fixtures/recorded.ts";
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
const nilAfterWrite = edn(["write", "3"], ["read", "nil"]);
const missedOwn = edn(["txn", "[[:append 0 1]]"], ["txn", "[[:r 0 nil]]"]);
const leak = oneByOne(put("write", 3, "a"), read(3, "b"));
const missingKey = `${edn(["write", "1"])}{:process 0 :type :invoke :f :read}\n{:process 0 :type :fail :f :read :error [:key-does-not-exist]}\n`;

test.each<[string, string, string, Options?]>([
  ["nil after a write", "unclear", nilAfterWrite],
  ["nil as nothing", "invalid", nilAfterWrite, { nilMeans: "nothing" }],
  ["nil as unknown", "valid", nilAfterWrite, { nilMeans: "unknown" }],
  ["nil before a write", "valid", edn(["read", "nil"], ["write", "3"])],
  ["nil after a broadcast", "invalid", edn(["broadcast", "3"], ["read", "nil"])],
  ["nil in an empty set", "valid", edn(["read", "nil"], ["add", "3"], ["read", "nil", "[3]"])],
  ["a missing key after a write", "invalid", missingKey, { failMeans: "happened" }],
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
  ["a stale set", "valid", oneByOne(put("add", 1), read([]), read([1])), eventual],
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
])("%s is %s", (_, expected, text, options = {}) => {
  const report = examine(text, { file: "h", ...options });
  expect(report.kind === "checked" ? report.outcome : report.kind, reportText(report)).toBe(expected);
});

test("a number that is read as text gets a hint", () => {
  expect(reportText(checked(oneByOne(put("write", 8), read("8"))))).toContain("same type");
});
