import { expect, test } from "vitest";
import { outlineSource, locateHandler } from "./handler-place.ts";

const source = `
// onMessage: { Ack( is only said here }
const echo = defineProtocol<State, Message, "retry">({
  name: "echo { of init(",
  init: ({ peers }) => [{ seen: 0 }, ...broadcast(peers, { type: "Ping" })],
  onTimer: { retry: (state) => [state], "late-retry"(state) { return [state]; } },
  onMessage: {
    Ping(state, message, { from }) {
      const Ack = { Pong: 1 };
      return [state, send(from, { Ack })];
    },
    Ack: (state) => [state],
  },
});
`;

test.each<[readonly string[], number, number]>([
  [["init"], 5, 3],
  [["onTimer", "retry"], 6, 14],
  [["onTimer", "late-retry"], 6, 42],
  [["onMessage", "Ping"], 8, 5],
  [["onMessage", "Ack"], 12, 5],
])("%j is on line %i", (handler, line, column) => {
  expect(locateHandler(source, handler)).toEqual({ line, column });
});

test("returns null for a handler that the source does not have", () => {
  expect(locateHandler(source, ["onMessage", "Pong"])).toBeNull();
  expect(locateHandler(source, ["onRequest"])).toBeNull();
  expect(locateHandler("onMessage: other", ["onMessage", "Ack"])).toBeNull();
});

test("finds the handlers that replace those of a spread record", () => {
  const changed = "const mine = {\n  ...raft,\n  onMessage: { ...raft.onMessage, RequestVote: always },\n};";
  expect(locateHandler(changed, ["onMessage", "RequestVote"])).toEqual({ line: 3, column: 35 });
  expect(locateHandler(changed, ["onMessage", "RequestVoteReply"])).toBeNull();
});

test("takes the last of several protocols in a cell, and accepts incomplete code", () => {
  const two = "const a = { onTimer: { t() {} } };\nconst b = { onTimer: { t() {} } };";
  expect(locateHandler(two, ["onTimer", "t"])).toEqual({ line: 2, column: 24 });
  expect(locateHandler("onTimer: { t(", ["onTimer", "t"])).toEqual({ line: 1, column: 12 });
});

test("finds the handler of a choice, and a whole record", () => {
  const coin = "({ onChoice: { toss() {} } })";
  expect(locateHandler(coin, ["onChoice", "toss"])).toEqual({ line: 1, column: 16 });
  expect(locateHandler(coin, ["onChoice"])).toEqual({ line: 1, column: 4 });
});

test("the outline has no definition from a comment or a template", () => {
  const source = "/*\nconst old = 1;\n*/\nconst text = `\nlet it be`;";
  expect(outlineSource(source).map(({ name }) => name)).toEqual(["text"]);
});

test.each([
  "async function found() {}",
  "function* found() {}",
  "export async function *found() {}",
  "export default function found() {}",
  "export abstract class found {}",
  "const enum found {}",
  "var found = 1;",
  "  function found() {}",
  "  async function found<Body>() {}",
  "  async found({ report }) {",
  "  async *found() {",
])("the outline has the name in `%s`", (line) => {
  expect(outlineSource(line)).toEqual([{ name: "found", line: 1, column: line.indexOf("found") + 1 }]);
});

test.each(["  const local = 1;", "  async (request) => {", "  async function (request) {", "functional();"])(
  "the outline has nothing from `%s`",
  (line) => expect(outlineSource(line)).toEqual([]),
);
