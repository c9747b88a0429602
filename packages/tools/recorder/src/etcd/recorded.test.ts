/** What our checker finds in the committed recordings of etcd. No test starts a database. */
import { casRegister, checkLinearizability } from "@lightcone/histories";
import { expect, it } from "vitest";
import { isEtcdNotes, realTrial } from "../comparison/compare.ts";
import { measure } from "../comparison/measures.ts";
import { renameAfterInfo } from "../history-log.ts";
import { committed, readRecordings } from "../recording.ts";
import type { Call } from "./experiment.ts";
import { endingOf } from "./gateway.ts";
import { wasDisturbed } from "./record.ts";

const recordings = readRecordings(committed("etcd"), isEtcdNotes);
const named = (name: string) => recordings.find((recording) => recording.name === name)!;

it("only serializable reads at a member that has missed writes violate linearizability", () => {
  const verdicts = recordings.map(({ name, history }) => [
    name,
    checkLinearizability(casRegister, history).kind,
  ]);
  expect(verdicts.filter(([, kind]) => kind !== "ok")).toEqual([
    ["bridge-serializable", "illegal"],
    ["isolate-follower-serializable", "illegal"],
    ["isolate-leader-serializable", "illegal"],
    ["pause-leader-serializable", "illegal"],
  ]);
  expect(verdicts).toHaveLength(12);
});

it("a write that timed out took effect later, so calling it a failure would be a false alarm", () => {
  const { history } = named("pause-follower-linearizable");
  const asFailed = history.map((event) =>
    event.kind === "info" ? { ...event, kind: "fail" as const } : event,
  );
  expect(checkLinearizability(casRegister, asFailed).kind).toBe("illegal");
});

it("load did not disturb the recordings before their faults", () => {
  expect(recordings.filter(wasDisturbed).map(({ name }) => name)).toEqual([]);
  const { history, ...rest } = recordings[0]!;
  expect(wasDisturbed({ ...rest, history: [{ ...history[0]!, kind: "info" }] })).toBe(true);
});

it("after a cut, reads stay blocked in etcd 3.4.16, but not in 3.4.23, which repeats a lost ReadIndex", () => {
  const [newer] = readRecordings(committed("etcd-3.4.23"), isEtcdNotes);
  const reads = [named("bridge-linearizable"), newer!].map((recording) =>
    measure(realTrial(recording)).get("after, follower 1: reads ok"),
  );
  expect(reads[0]).toBeUndefined();
  expect(reads[1]).toBeGreaterThan(10);
});

it("a timeout is unknown, and only a refused connection or a refused read is a failure", () => {
  const read: Call = { f: "read", key: "x" };
  const write: Call = { f: "write", key: "x", value: 1 };
  const kinds = (error: string, from: "server" | "connection") =>
    [read, write].map((call) => endingOf(call, { error, from }).kind);
  expect(kinds("timeout", "connection")).toEqual(["info", "info"]);
  expect(kinds("ECONNRESET", "connection")).toEqual(["info", "info"]);
  expect(kinds("ECONNREFUSED", "connection")).toEqual(["fail", "fail"]);
  expect(kinds("etcdserver: leader changed", "server")).toEqual(["fail", "info"]);
});

it("a client gets a new name after an unknown outcome", () => {
  const kinds = ["invoke", "info", "invoke", "ok"] as const;
  const events = kinds.map((kind, at) => ({
    kind,
    client: "A1",
    id: `${at >> 1}`,
    operation: 0,
    result: 0,
    at,
  }));
  expect(renameAfterInfo(events).map(({ client }) => client)).toEqual(["A1", "A1", "A1.1", "A1.1"]);
});
